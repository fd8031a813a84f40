// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{H as e}from"./mermaid-document.js";function t(t,n){t.recovering();let r=t.start,i=r;for(;t.kind!==e.EOF&&n[t.kind]!==1;)i=t.end,t.next();return{start:r,end:i}}export{t};
