import { page } from "../page-declaration.ts";

export const credentials = page({
  paths: ["settings/credentials"],
  title: "Credentials",
  permission: "credential:read",
  group: "Agents",
  position: 220,
});

export const myKeys = page({
  paths: ["settings/my-keys"],
  title: "My keys",
  permission: "session:read",
  group: "Personal",
  position: 120,
});
