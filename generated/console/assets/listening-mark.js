// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{t as e}from"./use-processes.js";import{t}from"./pane.js";import{v as n}from"./styles.js";function r({sessionId:r}){let{ports:i}=e(r);return i.length===0?null:n(`span`,{class:`dot done`,role:`img`,"aria-label":t.isListening})}export{r as ListeningMark};
