import { page } from "../page-declaration.ts";

export const integrations = page({
  paths: ["settings/integrations"],
  title: "Integrations",
  permission: "config:read",
  group: "Connections",
  position: 410,
});
