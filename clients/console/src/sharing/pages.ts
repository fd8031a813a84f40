import { page } from "../page-declaration.ts";

export const privateSessions = page({
  paths: ["settings/private-sessions"],
  title: "Private sessions",
  permission: "session:manage",
  group: "Team",
  position: 325,
});
