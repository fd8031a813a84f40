import { page } from "../page-declaration.ts";

export const members = page({
  paths: ["settings/members"],
  title: "Members",
  permission: "member:read",
  group: "Team",
  position: 300,
  load: async () => (await import("./members-page.tsx")).MembersPage,
});

export const roles = page({
  paths: ["settings/roles"],
  title: "Roles",
  permission: "member:read",
  group: "Team",
  position: 310,
  load: async () => (await import("./roles-page.tsx")).RolesPage,
});

export const keys = page({
  paths: ["settings/keys"],
  title: "API keys",
  permission: "config:write",
  group: "Connections",
  position: 430,
  load: async () => (await import("./keys-page.tsx")).KeysPage,
});
