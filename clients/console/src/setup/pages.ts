import { page } from "../page-declaration.ts";

export const setup = page({
  paths: ["setup", "setup/:choice"],
  load: async () => (await import("./setup-page.tsx")).SetupPage,
});

export const editAgent = page({
  paths: ["settings/agents/:agentType"],
  load: async () => (await import("./setup-page.tsx")).EditAgentPage,
});
