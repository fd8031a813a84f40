import { page } from "../page-declaration.ts";

export const search = page({
  paths: ["search"],
  title: "Search",
  load: async () => (await import("./search-page.tsx")).SearchPage,
});
