import { page } from "../page-declaration.ts";

export const repositories = page({
  paths: ["settings/repositories"],
  title: "Repositories",
  permission: "session:read",
  group: "Connections",
  position: 400,
});
