// Generated from clients/console/index.html by `npm run generate`. Do not edit.
var e=(e,t)=>({start:e,end:t});function t(t,n,r=!1){let{start:i,end:a}=n;for(;i<a&&/\s/.test(t[i]);)i++;for(;a>i&&/\s/.test(t[a-1]);)a--;return i<a||!r?e(i,a):e(n.start,n.end)}export{t as n,e as t};
