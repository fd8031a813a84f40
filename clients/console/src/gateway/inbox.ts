import { signal } from "@preact/signals";
import type { InboxEntry } from "#sdk";
import { client } from "./client.ts";

/** Number of notifications among which open decisions are looked for. */
const NEWEST = 100;

/** Number of unread notifications in the person's inbox. */
export const unread = signal(0);
/** Notifications of automations that wait for the person's decision, newest first. */
export const decisions = signal<readonly InboxEntry[]>([]);
/** Counts the changes of the inbox, so that its page loads it again. */
export const changes = signal(0);

/** Keeps the number of unread notifications and the open decisions up to date from now on. */
export async function followInbox(): Promise<void> {
  const reload = () => void load().catch(() => undefined);
  client.on("inbox_item", (event) => {
    unread.value = event.unread;
    if (event.kind === "approval") reload();
    else changes.value++;
  });
  client.on("inbox_changed", reload);
  // Changes are not sent again after a lost connection.
  client.on("authenticated", reload);
  await load();
}

async function load(): Promise<void> {
  const { rest } = await import("./rest.ts");
  const { body } = await rest.inbox.list({ limit: NEWEST });
  unread.value = body.unread;
  decisions.value = body.items.filter(({ kind, closedAt }) => kind === "approval" && closedAt === null);
  changes.value++;
}
