import { page } from "../page-declaration.ts";

export const singleSignOn = page({
  paths: ["settings/single-sign-on"],
  title: "Single sign-on",
  permission: "tenant:admin",
  group: "Team",
  position: 315,
  load: async () => (await import("./single-sign-on-page.tsx")).SingleSignOnPage,
});
