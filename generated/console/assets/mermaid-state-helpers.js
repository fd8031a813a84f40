// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{n as e,t}from"./mermaid-state-lexer.js";var n=class extends t{prepare(t){return e(t)}run(e,t,n=-1){this.trim(),this.loop(e,t);let r=this.endKind();return r!==-1&&r!==n&&this.emit(r,this.len,this.len),n!==-1&&this.emit(n,this.len,this.len),this.trivia(this.src.length+1),this.w.finish(this.src)}};export{n as t};
