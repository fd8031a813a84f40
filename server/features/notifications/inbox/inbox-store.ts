import { randomUUID } from "node:crypto";
import type { InboxEntry, NotificationKind } from "../../../../generated/gateway/types.ts";
import { type Actor, BY_GATEWAY, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../../core/storage/requests.ts";
import { IS_VISIBLE, sessionInSubject } from "../../../core/storage/session-visibility.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { shortened } from "../../../core/util/text.ts";

/** A notification to be stored for a person. */
export interface NewItem {
  readonly userId: string;
  readonly kind: NotificationKind;
  readonly title: string;
  readonly text: string;
  /** Path of the resource that it is about. */
  readonly subject: string;
  /** Identifies what it is about within the resource. A person gets one notification for each. */
  readonly key: string;
  readonly runId?: string;
}

/** A stored notification. */
export interface StoredItem {
  readonly entry: InboxEntry;
  readonly userId: string;
  readonly key: string;
  readonly isListed: boolean;
  /** Whether it was sent to the devices of the person. */
  readonly wasPushed: boolean;
}

interface Row {
  number: number;
  id: string;
  user_id: string;
  kind: string;
  title: string;
  text: string;
  subject: string;
  key: string;
  session_id: string | null;
  run_id: string | null;
  is_listed: number;
  created_at: number;
  read_at: number | null;
  archived_at: number | null;
  closed_at: number | null;
  pushed_at: number | null;
}

const TITLE_LENGTH = 200;
const TEXT_LENGTH = 10_000;

/** Number of items that one transaction removes, so that other changes need not wait. */
const STEP = 1000;
const REMOVE = `DELETE FROM inbox_items WHERE id IN (SELECT id FROM inbox_items WHERE created_at < ? LIMIT ${STEP})`;

/** Notifications of people in the registries of their tenants. */
export class InboxStore {
  readonly #storage: Pick<Storage, "query" | "transact">;

  constructor(storage: Pick<Storage, "query" | "transact">) {
    this.#storage = storage;
  }

  async find(tenantId: string, id: string): Promise<StoredItem | null> {
    const [row] = await this.#query(tenantId, "SELECT * FROM inbox_items WHERE id = ?", [id]);
    return row === undefined ? null : toItem(row);
  }

  /** Returns the notifications of all people about the same. */
  async about(tenantId: string, subject: string, key: string): Promise<StoredItem[]> {
    return (await this.#query(tenantId, "SELECT * FROM inbox_items WHERE subject = ? AND key = ?", [subject, key])).map(toItem);
  }

  /** Returns the questions about the steps of a run that wait for a decision. */
  async openApprovals(tenantId: string, subject: string): Promise<StoredItem[]> {
    const sql = "SELECT * FROM inbox_items WHERE subject = ? AND kind = 'approval' AND closed_at IS NULL";
    return (await this.#query(tenantId, sql, [subject])).map(toItem);
  }

  /** Returns the newest items of a person before a position, with their positions. */
  async list(
    tenantId: string,
    { userId, isArchived, before, limit }: { userId: string; isArchived: boolean; before: number; limit: number },
  ): Promise<{ entry: InboxEntry; number: number }[]> {
    const sql = `SELECT * FROM inbox_items WHERE user_id = ? AND is_listed = 1 AND number < ? AND archived_at IS ${isArchived ? "NOT NULL" : "NULL"}
      ORDER BY number DESC LIMIT ?`;
    return (await this.#query(tenantId, sql, [userId, before, limit])).map((row) => ({ entry: toItem(row).entry, number: row.number }));
  }

  /** Returns the number of items of a person that are neither read nor closed. */
  async unread(tenantId: string, userId: string): Promise<number> {
    const sql = "SELECT count(*) AS count FROM inbox_items WHERE user_id = ? AND is_listed = 1 AND read_at IS NULL AND closed_at IS NULL";
    const [row] = await this.#storage.query<{ count: number }>({ kind: "registry", tenantId }, sql, [userId]);
    return row?.count ?? 0;
  }

  /** Marks an item of a person as read, and archives it if wanted. Does nothing if it is already. */
  async change(tenantId: string, item: StoredItem, isArchived: boolean, by: ChangeOfPerson): Promise<void> {
    const { itemId } = item.entry;
    const change = isArchived
      ? {
          sql: "UPDATE inbox_items SET read_at = coalesce(read_at, ?), archived_at = ? WHERE id = ? AND archived_at IS NULL",
          params: [by.now, by.now, itemId],
        }
      : { sql: "UPDATE inbox_items SET read_at = ? WHERE id = ? AND read_at IS NULL", params: [by.now, itemId] };
    const entry = journalEntry(by.actor, { type: "notification.read", subject: `members/${item.userId}`, data: { itemId } });
    await this.#transact(tenantId, [change, entry, ...by.storeResponse]);
  }

  /** Marks all items of a person as read. */
  async readAll(tenantId: string, userId: string, by: ChangeOfPerson): Promise<void> {
    const sql = "UPDATE inbox_items SET read_at = ? WHERE user_id = ? AND is_listed = 1 AND read_at IS NULL";
    const entry = journalEntry(by.actor, { type: "notification.all_read", subject: `members/${userId}`, data: {} });
    await this.#transact(tenantId, [{ sql, params: [by.now, userId] }, entry, ...by.storeResponse]);
  }

  /** Records that an item is sent to devices now. Returns false if nothing is left to do. */
  async beginPush(tenantId: string, id: string, now: number): Promise<boolean> {
    const sql = "UPDATE inbox_items SET pushed_at = coalesce(pushed_at, ?) WHERE id = ? AND closed_at IS NULL";
    return (await this.#transact(tenantId, [{ sql, params: [now, id] }]))[0] === 1;
  }

  /** Removes old items. */
  async removeBefore(tenantId: string, time: number): Promise<void> {
    for (let removed = STEP; removed === STEP;) [removed = 0] = await this.#transact(tenantId, [{ sql: REMOVE, params: [time] }]);
  }

  #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    return this.#storage.query<Row>({ kind: "registry", tenantId }, sql, params);
  }

  #transact(tenantId: string, statements: readonly Statement[]): Promise<number[]> {
    return this.#storage.transact({ kind: "registry", tenantId }, statements);
  }
}

/** A change that a person makes. */
export interface ChangeOfPerson {
  readonly actor: Actor;
  /** Unix milliseconds. */
  readonly now: number;
  /** Statements that store the response of the request. */
  readonly storeResponse: readonly Statement[];
}

/**
 * Returns the ID of a new item, and the statements that store it. They store nothing if the person has been notified of the same before, or if
 * the session that it is about was deleted or is hidden from the person.
 */
export function insertItem(item: NewItem, isListed: boolean, now: number): { itemId: string; statements: Statement[] } {
  const { userId, kind, title, text, subject, key, runId = null } = item;
  const itemId = randomUUID();
  // @reads sessions: the session may be deleted at the same time.
  const sql = `INSERT OR IGNORE INTO inbox_items (id, user_id, kind, title, text, subject, key, session_id, run_id, is_listed, created_at)
    SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ? WHERE ? IS NULL OR EXISTS (SELECT 1 FROM sessions WHERE id = ? AND ${IS_VISIBLE})`;
  const values = [
    itemId,
    userId,
    kind,
    shortened(title.toWellFormed(), TITLE_LENGTH),
    shortened(text.toWellFormed(), TEXT_LENGTH),
    subject,
    key,
  ];
  const sessionId = sessionInSubject(subject);
  const insert = { sql, params: [...values, sessionId, runId, isListed ? 1 : 0, now, sessionId, sessionId, userId, userId] };
  const entry = journalEntry(BY_GATEWAY, { type: "notification.created", subject: `members/${userId}`, data: { itemId } });
  return { itemId, statements: [insert, entry] };
}

/** Returns the statements that close all notifications about the same, because nothing is left to do. */
export function closeItems(subject: string, key: string, now: number): Statement[] {
  const sql = "UPDATE inbox_items SET closed_at = ? WHERE subject = ? AND key = ? AND closed_at IS NULL";
  return [{ sql, params: [now, subject, key] }, journalEntry(BY_GATEWAY, { type: "notification.closed", subject, data: { key } })];
}

function toItem(row: Row): StoredItem {
  const { id: itemId, kind, title, text, subject, key, session_id: sessionId, run_id: runId } = row;
  const entry: InboxEntry = {
    itemId,
    kind,
    title,
    text,
    subject,
    ...(sessionId === null ? {} : { sessionId }),
    ...(kind === "request" ? { requestId: key } : {}),
    ...(runId === null ? {} : { runId }),
    createdAt: new Date(row.created_at).toISOString(),
    readAt: instantOf(row.read_at),
    closedAt: instantOf(row.closed_at),
    archivedAt: instantOf(row.archived_at),
  };
  return { entry, userId: row.user_id, key, isListed: row.is_listed === 1, wasPushed: row.pushed_at !== null };
}

function instantOf(time: number | null): string | null {
  return time === null ? null : new Date(time).toISOString();
}

/** Returns the statement that deletes the notifications of a person. */
export function deleteItemsOf(userId: string): Statement {
  return { sql: "DELETE FROM inbox_items WHERE user_id = ?", params: [userId] };
}

/** Returns the statement that removes the notifications about a session, with their links and deliveries, except those of some users. */
export function removeHiddenItems(sessionId: string, readers: readonly string[]): Statement {
  const sql = "DELETE FROM inbox_items WHERE session_id = ? AND user_id NOT IN (SELECT value FROM json_each(?))";
  return { sql, params: [sessionId, JSON.stringify(readers)] };
}
