// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{At as e,kt as t}from"./index.js";function n(t){return e(`session:write`)&&!t.archived&&!r(t)}function r(e){return e?.isPersonal===!0&&e.createdBy!==t.value?.userId}export{n,r as t};
