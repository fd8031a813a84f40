// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{t as e}from"./rest.js";import{g as t}from"./styles.js";import{n}from"./save-file.js";async function r({id:r,name:i}){let{body:a}=await e.files.sign({fileId:r,body:{}});n(new URL(`api/v1/links/${a.token}`,t).href,i)}export{r as t};
