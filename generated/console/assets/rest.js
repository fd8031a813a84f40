// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{t as e}from"./rest-client.js";import{bt as t,cn as n}from"./index.js";var r=n({rest:()=>i}),i=new e(t);export{r as n,i as t};
