import { page } from "../page-declaration.ts";

export const projects = page({
  paths: ["settings/projects"],
  title: "Projects",
  permission: "project:read",
  position: 110,
  load: async () => (await import("./projects-page.tsx")).ProjectsPage,
});
