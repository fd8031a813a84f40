// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{Nt as e}from"./index.js";import{t}from"./rest.js";async function n(){e.value=(await t.me.read()).body}export{n as readOwnRole};
