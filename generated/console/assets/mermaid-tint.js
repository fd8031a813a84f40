// Generated from clients/console/index.html by `npm run generate`. Do not edit.
var e=(e,t=16)=>`slot(bkgColorArray, ${e}, mix(background, borderColorArray${e}, ${t}%))`,t=e=>`slot(borderColorArray, ${e}, nodeBorder)`;export{e as n,t};
