import { page } from "../page-declaration.ts";

export const webhooks = page({
  paths: ["settings/webhooks"],
  title: "Webhooks",
  permission: "integration:manage",
  group: "Connections",
  position: 420,
  load: async () => (await import("./webhooks-page.tsx")).WebhooksPage,
});
