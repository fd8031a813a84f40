// Generated from clients/console/index.html by `npm run generate`. Do not edit.
var e=[[`path`,{d:`M21 12a9 9 0 1 1-9-9c2.52 0 4.93 1 6.74 2.74L21 8`}],[`path`,{d:`M21 3v5h-5`}]];export{e as t};
