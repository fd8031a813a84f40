// Generated from clients/console/index.html by `npm run generate`. Do not edit.
function e({modes:e,options:t}){let n=t=>e?.available.some(({modeId:e})=>e===t)===!0;return t.filter(({category:e,choices:t})=>e!==`mode`||!t?.every(({value:e})=>n(e)))}export{e as t};
