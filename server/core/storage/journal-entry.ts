import { v7 as uuidv7 } from "uuid";
import type { JournalData } from "../../../generated/gateway/types.ts";
import type { Change, Statement } from "./requests.ts";

/** Cause of a change, as recorded in the journal of the tenant. */
export interface Origin {
  /** `user:…`, `key:…`, `operator:…`, `agent:…` or `system`. */
  readonly actor: string;
  /** IP address of the client; null if there is none. */
  readonly address: string | null;
  /** ID by which the log identifies the request; null if there is none. */
  readonly correlationId: string | null;
}

/** Origin of changes that the gateway makes by itself. */
export const BY_GATEWAY: Origin = { actor: "system", address: null, correlationId: null };

/** Returns the origin of changes that follow from the token of a user. */
export function byUser(userId: string): Origin {
  return { actor: `user:${userId}`, address: null, correlationId: null };
}

/** State of a resource, without secrets and without text written by people or agents. */
type AuditedState = Readonly<Record<string, unknown>> | null;

/** An entry of a journal, by its type. `Data` has the data of each type. */
export type DraftOf<Data> = {
  [Type in keyof Data & string]: {
    type: Type;
    /** Path of the resource, for example `sessions/{sessionId}`. */
    subject: string;
    data: Data[Type];
    /** State before a change; null if the resource did not exist. An entry with `before` and `after` is part of the audit. */
    before?: AuditedState;
    /** State after a change; null if the resource was deleted. */
    after?: AuditedState;
  };
}[keyof Data & string];

/** An entry of a tenant's journal. */
export type EntryDraft = DraftOf<JournalData>;

/** A row of the table `journal`. */
export interface StoredEntry {
  sequence: number;
  id: string;
  type: string;
  subject: string;
  /** Unix milliseconds. */
  time: number;
  actor: string;
  correlation_id: string | null;
  address: string | null;
  /** As JSON. */
  data: string;
  /** State before and after a change, as JSON; null if the entry is not part of the audit. */
  change: string | null;
}

/** Gateways of other versions recognize an entry by this text, and read its parameters in this order. Add new columns at the end. */
const INSERT_START = "INSERT INTO journal (id, type, subject, time, actor, correlation_id, address, data, change";
const INSERT = `${INSERT_START})
  SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?`;
const INSERT_AFTER_CHANGE = `${INSERT} WHERE changes() > 0`;

/**
 * Returns the statement that records a change in a journal, by default that of a tenant. Put it directly behind the statement that makes the change,
 * in the same transaction: if that changes no row, nothing is recorded.
 */
export function journalEntry<Data = JournalData>(
  { actor, address, correlationId }: Origin,
  { type, subject, data, before, after }: DraftOf<Data>,
  time = Date.now(),
): Statement {
  const change = before === undefined && after === undefined ? null : JSON.stringify({ before: before ?? null, after: after ?? null });
  return {
    sql: INSERT_AFTER_CHANGE,
    params: [uuidv7(), type, subject, time, actor, correlationId, address, JSON.stringify(data), change],
  };
}

/** Whether a statement records an entry. */
export function isEntry(sql: string): boolean {
  return sql.startsWith(INSERT_START);
}

/** Returns the entries that a change records if its statements change rows. */
export function entriesIn({ statements }: Change): Pick<StoredEntry, "type" | "subject" | "actor" | "data" | "change">[] {
  return statements.flatMap(({ sql, params }) => {
    if (!isEntry(sql)) return [];
    const [, type, subject, , actor, , , data, change] = params as [
      string,
      string,
      string,
      number,
      string,
      null,
      null,
      string,
      string | null,
    ];
    return { type, subject, actor, data, change };
  });
}

/** Returns the statement that records something that changed no row. */
export function eventEntry<Data = JournalData>(origin: Origin, draft: DraftOf<Data>, time?: number): Statement {
  return { ...journalEntry<Data>(origin, draft, time), sql: INSERT };
}
