import { page } from "../page-declaration.ts";

export const automations = page({
  paths: ["automations"],
  title: "Automations",
  icon: "schedule",
  position: 10,
});

export const automation = page({ paths: ["automations/:automationId"] });

export const automationEdit = page({ paths: ["automations/new", "automations/:automationId/edit"] });

export const automationRun = page({ paths: ["automation-runs/:runId"] });
