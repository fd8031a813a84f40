// Generated from clients/console/index.html by `npm run generate`. Do not edit.
function e({source:e,repository:t}){return e??(t&&{...t,kind:`github`,name:`${t.owner}/${t.name}`})}function t(e){return e.slice(0,7)}function n({name:e}){return e.endsWith(`…`)?``:e}export{t as n,n as r,e as t};
