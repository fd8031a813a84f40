// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{_ as e,m as t}from"./styles.js";function n({message:n,onRetry:r}){return t(`p`,{class:`banner bad`,role:`alert`,children:[n,t(`button`,{type:`button`,class:`button`,onClick:r,children:e.tryAgain})]})}export{n as t};
