import { page } from "../page-declaration.ts";

export const uploads = page({
  paths: ["settings/files"],
  title: "Files",
  permission: "file:read",
  group: "Team",
  position: 330,
});
