// Generated from clients/console/index.html by `npm run generate`. Do not edit.
function e(e,n){let r=URL.createObjectURL(e);t(r,n),URL.revokeObjectURL(r)}function t(e,t){Object.assign(document.createElement(`a`),{href:e,download:t}).click()}export{t as n,e as t};
