// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{t as e}from"./rest.js";import{i as t}from"./terminal.js";var n=200,r=1e6,i=new Set([`turn_complete`,`turn_stopped`,`turn_error`]);async function a({sessionId:t,turnId:a,seq:s},c){let l=[],u=``;for await(let d of e.sessions.events({sessionId:t,afterSeq:s,limit:n})){if(d.type===`terminal.stream`&&d.terminalId===c)u+=d.data;else if(d.type===`terminal.complete`&&d.terminalId===c)break;else if(i.has(d.type)&&`turnId`in d&&d.turnId===a)break;if(u.length<r)continue;let e=u.lastIndexOf(`
`)+1;l.push(new Blob([o(u.slice(0,e))])),u=u.slice(e)}return new Blob([...l,o(u)],{type:`text/plain`})}function o(e){return t(e).map(e=>`${e}
`).join(``)}export{a as readOutput};
