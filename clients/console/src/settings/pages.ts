import { page } from "../page-declaration.ts";

export const settings = page({
  paths: ["settings"],
  title: "Settings",
  icon: "settings",
  position: 40,
  load: async () => (await import("./settings-page.tsx")).SettingsPage,
});
