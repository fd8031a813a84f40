import { page } from "../page-declaration.ts";

export const credentials = page({
  paths: ["settings/credentials"],
  title: "Credentials",
  permission: "credential:read",
  group: "Agents",
  position: 220,
  load: async () => (await import("./credentials-page.tsx")).CredentialsPage,
});

export const myKeys = page({
  paths: ["settings/my-keys"],
  title: "My keys",
  permission: "session:read",
  group: "Personal",
  position: 120,
  load: async () => (await import("./my-keys-page.tsx")).MyKeysPage,
});
