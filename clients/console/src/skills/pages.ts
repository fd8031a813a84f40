import { page } from "../page-declaration.ts";

export const skills = page({
  paths: ["settings/skills"],
  title: "Skills",
  permission: "skill:read",
  position: 150,
  load: async () => (await import("./skills-page.tsx")).SkillsPage,
});
