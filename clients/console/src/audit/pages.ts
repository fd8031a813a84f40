import { page } from "../page-declaration.ts";

export const audit = page({
  paths: ["settings/audit"],
  title: "Audit",
  permission: "audit:read",
  group: "Operations",
  position: 520,
});
