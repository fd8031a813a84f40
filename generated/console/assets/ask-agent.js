// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{at as e,it as t,rt as n}from"./index.js";function r(r,i){let a=n(r);a.value=e(a.value,i),setTimeout(t)}export{r as t};
