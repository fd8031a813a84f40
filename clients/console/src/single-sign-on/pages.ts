import { page } from "../page-declaration.ts";

export const singleSignOn = page({
  paths: ["settings/single-sign-on"],
  title: "Single sign-on",
  permission: "tenant:admin",
  group: "Team",
  position: 315,
});
