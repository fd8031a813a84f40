// Generated from clients/console/index.html by `npm run generate`. Do not edit.
function e({signedIn:e,method:t,email:n,organization:r}){if(!e)return`Not signed in`;let i=[t,r].filter(e=>e!==void 0);return`Signed in${n===void 0?``:` as ${n}`}${i.length===0?``:` (${i.join(`, `)})`}`}export{e as t};
