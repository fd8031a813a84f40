import { page } from "../page-declaration.ts";

export const inbox = page({ paths: ["inbox"], title: "Inbox" });

export const notifications = page({
  paths: ["settings/notifications"],
  title: "Notifications",
  permission: "config:read",
  group: "Personal",
  position: 110,
});
