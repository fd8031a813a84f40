import { page } from "../page-declaration.ts";

export const tenants = page({
  paths: ["settings/tenants"],
  title: "Tenants",
  permission: "operator",
  group: "Operations",
  position: 540,
});
