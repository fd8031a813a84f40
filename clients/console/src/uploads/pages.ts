import { page } from "../page-declaration.ts";

export const uploads = page({
  paths: ["settings/files"],
  title: "Files",
  permission: "file:read",
  position: 160,
  load: async () => (await import("./uploads-page.tsx")).UploadsPage,
});
