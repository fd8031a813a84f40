import { page } from "../page-declaration.ts";

export const automations = page({
  paths: ["automations"],
  title: "Automations",
  icon: "schedule",
  position: 10,
  load: async () => (await import("./automations-page.tsx")).AutomationsPage,
});

export const automation = page({
  paths: ["automations/:automationId"],
  load: async () => (await import("./automation-page.tsx")).AutomationPage,
});

export const automationEdit = page({
  paths: ["automations/new", "automations/:automationId/edit"],
  load: async () => (await import("./automation-editor.tsx")).AutomationEditorPage,
});

export const automationRun = page({
  paths: ["automation-runs/:runId"],
  load: async () => (await import("./run-page.tsx")).RunPage,
});
