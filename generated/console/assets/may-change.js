// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{Nt as e,Pt as t}from"./index.js";function n(e){return t(`session:write`)&&!e.archived&&!r(e)}function r(t){return t?.isPersonal===!0&&t.createdBy!==e.value?.userId}export{n,r as t};
