// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{v as e,x as t}from"./styles.js";function n({message:n,onRetry:r}){return e(`p`,{class:`banner bad`,role:`alert`,children:[n,e(`button`,{type:`button`,class:`button`,onClick:r,children:t.tryAgain})]})}export{n as t};
