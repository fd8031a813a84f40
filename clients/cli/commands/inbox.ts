import type { InboxEntry } from "#sdk";
import { collect } from "../../shared/collect.ts";
import { command } from "../command.ts";
import { listing } from "../output.ts";
import { oneLine, utcMinute } from "../style.ts";

const DEFAULT_LIMIT = 20;
const MAX_PAGE = 200;
const TEXT_LENGTH = 200;

export const COMMANDS = [
  command({
    name: "inbox list",
    about: "list your notifications, newest first",
    example: "diminuendo inbox list",
    options: {
      archived: { about: "list the archived ones" },
      limit: { value: "COUNT", about: "maximum number of notifications (default: 20)", isCount: true },
    },
    async run({ options, rest }) {
      const { limit = DEFAULT_LIMIT } = options;
      const found = await collect(rest.inbox.list({ limit: Math.min(limit, MAX_PAGE), archived: options.archived }), limit);
      return listing(found, ["ID", "STATE", "TIME (UTC)", "ABOUT", "TEXT"], inboxRow, "No notifications.");
    },
  }),
  command({
    name: "inbox read",
    about: "mark a notification as read, or all of them",
    example: "diminuendo inbox read",
    arguments: [{ name: "ID", isOptional: true }],
    async run({ args: [itemId], rest }) {
      const { inbox } = rest;
      const { body } = itemId === "" ? await inbox.readAll() : await inbox.read({ itemId });
      return { json: body, note: itemId === "" ? "Marked all notifications as read." : "Marked the notification as read." };
    },
  }),
  command({
    name: "inbox archive",
    about: "archive a notification",
    example: "diminuendo inbox archive $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [itemId], rest }) {
      const { body } = await rest.inbox.archive({ itemId });
      return { json: body, note: "Archived the notification." };
    },
  }),
];

function inboxRow({ itemId, readAt, closedAt, createdAt, title, text }: InboxEntry): string[] {
  const state = closedAt !== null ? "done" : readAt === null ? "unread" : "read";
  return [itemId, state, utcMinute(createdAt), oneLine(title, TEXT_LENGTH), oneLine(text, TEXT_LENGTH)];
}
