import { page } from "../page-declaration.ts";

export const skills = page({
  paths: ["settings/skills"],
  title: "Skills",
  permission: "skill:read",
  group: "Agents",
  position: 210,
});
