import { page } from "../page-declaration.ts";

export const operations = page({
  paths: ["operations"],
  title: "Operations",
  icon: "gauge",
  position: 30,
  load: async () => (await import("./operations-page.tsx")).OperationsPage,
});
