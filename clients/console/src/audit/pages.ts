import { page } from "../page-declaration.ts";

export const audit = page({
  paths: ["settings/audit"],
  title: "Audit",
  permission: "audit:read",
  position: 240,
  load: async () => (await import("./audit-page.tsx")).AuditPage,
});
