import { page } from "../page-declaration.ts";

export const operations = page({
  paths: ["operations"],
  title: "Operations",
  icon: "gauge",
  group: "Operations",
  titleInGroup: "Load and health",
  position: 500,
});
