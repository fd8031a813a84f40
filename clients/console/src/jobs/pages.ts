import { page } from "../page-declaration.ts";

export const jobs = page({
  paths: ["settings/jobs"],
  title: "Jobs",
  permission: "automation:read",
  group: "Operations",
  position: 510,
});
