import { page } from "../page-declaration.ts";

export const inbox = page({
  paths: ["inbox"],
  title: "Inbox",
  load: async () => (await import("./inbox-page.tsx")).InboxPage,
});

export const notifications = page({
  paths: ["settings/notifications"],
  title: "Notifications",
  permission: "config:read",
  group: "Personal",
  position: 110,
  load: async () => (await import("./notifications-page.tsx")).NotificationsPage,
});
