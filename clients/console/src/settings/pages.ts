import { page } from "../page-declaration.ts";

export const settings = page({
  paths: ["settings"],
  title: "Settings",
  icon: "settings",
  group: "Personal",
  titleInGroup: "General",
  position: 100,
});
