// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{ct as e,lt as t,st as n}from"./index.js";function r(r,i){let a=n(r);a.value=t(a.value,i),setTimeout(e)}export{r as t};
