// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{zt as e}from"./index.js";import{n as t}from"./step-up.js";async function n(e){try{return await t(e)}catch(e){throw Error(r(e),{cause:e})}}function r(t){let[n]=t instanceof e?t.details:[];return n===void 0?t.message:`${n.path.split(`/`).findLast(e=>!/^\d*$/.test(e))??``} ${n.message}`}export{n,r as t};
