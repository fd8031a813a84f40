import { page } from "../page-declaration.ts";

export const credentials = page({
  paths: ["settings/credentials"],
  title: "Credentials",
  permission: "credential:read",
  position: 180,
  load: async () => (await import("./credentials-page.tsx")).CredentialsPage,
});

export const myKeys = page({
  paths: ["settings/my-keys"],
  title: "My keys",
  permission: "session:read",
  position: 110,
  load: async () => (await import("./my-keys-page.tsx")).MyKeysPage,
});
