// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{t as e}from"./rest-client.js";import{An as t,kt as n}from"./index.js";var r=t({rest:()=>i}),i=new e(n);export{r as n,i as t};
