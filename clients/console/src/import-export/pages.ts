import { page } from "../page-declaration.ts";

export const importExport = page({
  paths: ["settings/export"],
  title: "Export and import",
  permission: "session:read",
  group: "Operations",
  position: 530,
});
