// Generated from clients/console/index.html by `npm run generate`. Do not edit.
import{v as e}from"./styles.js";function t({label:t,isOn:n,isDisabled:r=!1,onChange:i}){return e(`input`,{type:`checkbox`,role:`switch`,class:`toggle`,"aria-label":t,"aria-checked":n,checked:n,disabled:r,onChange:({currentTarget:e})=>i(e.checked)})}export{t};
