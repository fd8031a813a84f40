// Generated from clients/console/index.html by `npm run generate`. Do not edit.
var e=[[`path`,{d:`M15 6a9 9 0 0 0-9 9V3`}],[`circle`,{cx:`18`,cy:`6`,r:`3`}],[`circle`,{cx:`6`,cy:`18`,r:`3`}]];export{e as t};
