import { page } from "../page-declaration.ts";

export const webhooks = page({
  paths: ["settings/webhooks"],
  title: "Webhooks",
  permission: "integration:manage",
  group: "Connections",
  position: 420,
});
