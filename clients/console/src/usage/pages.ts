import { page } from "../page-declaration.ts";

export const usage = page({
  paths: ["settings/usage"],
  title: "Usage",
  permission: "billing:read",
  group: "Team",
  position: 340,
});

export const ownUsage = page({
  paths: ["settings/own-usage"],
  title: "My usage",
  permission: "billing:read_own",
  group: "Personal",
  position: 190,
});
