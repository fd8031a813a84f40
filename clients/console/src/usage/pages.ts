import { page } from "../page-declaration.ts";

export const usage = page({
  paths: ["settings/usage"],
  title: "Usage",
  permission: "billing:read",
  group: "Team",
  position: 340,
  load: async () => (await import("./usage-page.tsx")).UsagePage,
});
