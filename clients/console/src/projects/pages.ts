import { page } from "../page-declaration.ts";

export const projects = page({
  paths: ["settings/projects"],
  title: "Projects",
  permission: "project:read",
  group: "Team",
  position: 320,
});
