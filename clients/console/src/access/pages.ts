import { page } from "../page-declaration.ts";

export const members = page({
  paths: ["settings/members"],
  title: "Members",
  permission: "member:read",
  group: "Team",
  position: 300,
});

export const roles = page({
  paths: ["settings/roles"],
  title: "Roles",
  permission: "member:read",
  group: "Team",
  position: 310,
});

export const keys = page({
  paths: ["settings/keys"],
  title: "API keys",
  permission: "config:write",
  group: "Connections",
  position: 430,
});
