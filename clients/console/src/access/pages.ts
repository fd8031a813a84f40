import { page } from "../page-declaration.ts";

export const members = page({
  paths: ["settings/members"],
  title: "Members",
  permission: "member:read",
  position: 130,
  load: async () => (await import("./members-page.tsx")).MembersPage,
});

export const roles = page({
  paths: ["settings/roles"],
  title: "Roles",
  permission: "member:read",
  position: 140,
  load: async () => (await import("./roles-page.tsx")).RolesPage,
});

export const keys = page({
  paths: ["settings/keys"],
  title: "API keys",
  permission: "config:write",
  position: 170,
  load: async () => (await import("./keys-page.tsx")).KeysPage,
});
