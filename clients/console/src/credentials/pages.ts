import { page } from "../page-declaration.ts";

export const credentials = page({
  paths: ["settings/credentials"],
  title: "Credentials",
  permission: "credential:read",
  position: 180,
  load: async () => (await import("./credentials-page.tsx")).CredentialsPage,
});
