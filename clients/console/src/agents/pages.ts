import { page } from "../page-declaration.ts";

export const agents = page({
  paths: ["settings/agents"],
  title: "Agents",
  permission: "session:read",
  group: "Agents",
  position: 200,
});
