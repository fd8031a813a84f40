/* The table of pages: one line for each folder that declares some. The name of an export is the `page` of its routes. */

export * from "./access/pages.ts";
export * from "./agents/pages.ts";
export * from "./audit/pages.ts";
export * from "./automations/pages.ts";
export * from "./conversation/pages.ts";
export * from "./credentials/pages.ts";
export * from "./files/pages.ts";
export * from "./gateways/pages.ts";
export * from "./home/pages.ts";
export * from "./import-export/pages.ts";
export * from "./integrations/pages.ts";
export * from "./jobs/pages.ts";
export * from "./notifications/pages.ts";
export * from "./operations/pages.ts";
export * from "./pane/pages.ts";
export * from "./projects/pages.ts";
export * from "./repositories/pages.ts";
export * from "./rooms/pages.ts";
export * from "./search/pages.ts";
export * from "./settings/pages.ts";
export * from "./skills/pages.ts";
export * from "./tenants/pages.ts";
export * from "./terminal/pages.ts";
export * from "./uploads/pages.ts";
export * from "./usage/pages.ts";
export * from "./webhooks/pages.ts";
