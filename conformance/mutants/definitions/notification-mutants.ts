import type { Mutant } from "../mutant.ts";
import { changed, JSON_TYPE, onAnswer, onBody, onServerFrame } from "../tamper.ts";

/** An item that was read. */
const ITEM = {
  itemId: "91c5e7a3-0f4b-4d28-a6e9-3b7d8c2f1e04",
  kind: "test",
  title: "Test",
  text: "",
  subject: "members/owner",
  createdAt: "2030-01-01T00:00:00.000Z",
  readAt: "2030-01-01T00:00:00.000Z",
  closedAt: null,
  archivedAt: null,
};
const READ = { status: 200, headers: JSON_TYPE, body: ITEM };

/** Servers that violate the requirements for notifications. */
export const NOTIFICATION_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "request-stays-open", rule: "WS-INBOX-1", about: "Does not report that somebody has answered." }, (frame) =>
    frame["type"] === "inbox_item" && frame["closedAt"] !== null ? null : frame,
  ),
  onAnswer({ name: "inbox-of-others", rule: "REST-INBOX-1", about: "Lets people read the items of others." }, ({ path }, answer) =>
    /^\/api\/v1\/inbox\/[^/]+\/read$/.test(path) && answer.status === 404 ? READ : answer,
  ),
  onBody({ name: "read-items-count", rule: "REST-INBOX-2", about: "Counts items that were read." }, /^GET \/api\/v1\/inbox(\?|$)/, (body) =>
    changed(body, { unread: Array.isArray(body["items"]) ? body["items"].length : 0 }),
  ),
  onBody(
    { name: "default-settings", rule: "REST-NOTIFICATIONS-1", about: "Returns the default settings." },
    /^GET \/api\/v1\/me\/notifications$/,
    (body) => changed(body, { timeZone: "UTC" }),
  ),
];
