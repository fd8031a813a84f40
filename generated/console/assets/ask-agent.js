// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{dt as e,ft as t,pt as n}from"./index.js";function r(r,i){let a=e(r);a.value=n(a.value,i),setTimeout(t)}export{r as t};
