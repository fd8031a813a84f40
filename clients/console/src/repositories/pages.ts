import { page } from "../page-declaration.ts";

export const repositories = page({
  paths: ["settings/repositories"],
  title: "Repositories",
  permission: "session:read",
  position: 115,
  load: async () => (await import("./repositories-page.tsx")).RepositoriesPage,
});
