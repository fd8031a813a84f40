import { page } from "../page-declaration.ts";

export const gateways = page({
  paths: ["settings/gateways"],
  title: "Gateways",
  permission: "operator",
  group: "Operations",
  position: 550,
});
