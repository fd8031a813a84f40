import { v7 as uuidv7 } from "uuid";
import type { JournalData } from "../../../generated/gateway/types.ts";
import type { Statement } from "./requests.ts";

/** Author of a change, as recorded in the journal of the tenant. */
export interface Actor {
  /** `user:…`, `key:…`, `operator:…`, `agent:…`, `directory:…` or `system`. */
  readonly actor: string;
  /** IP address of the client; null if there is none. */
  readonly address: string | null;
  /** ID by which the log identifies the request; null if there is none. */
  readonly correlationId: string | null;
}

/** Actor of changes that the gateway makes by itself. */
export const BY_GATEWAY: Actor = { actor: "system", address: null, correlationId: null };

/** Returns the actor of changes that follow from the token of a user. */
export function byUser(userId: string): Actor {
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

const INSERT = `INSERT INTO journal (id, type, subject, time, actor, correlation_id, address, data, change)
  SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?`;
const INSERT_AFTER_CHANGE = `${INSERT} WHERE changes() > 0`;

/**
 * Returns the statement that records a change in a journal, by default that of a tenant. Put it directly behind the statement that makes the change,
 * in the same transaction: if that changes no row, nothing is recorded.
 */
export function journalEntry<Data = JournalData>(
  { actor, address, correlationId }: Actor,
  { type, subject, data, before, after }: DraftOf<Data>,
  time = Date.now(),
): Statement {
  const change = before === undefined && after === undefined ? null : JSON.stringify({ before: before ?? null, after: after ?? null });
  const json = JSON.stringify(data);
  return {
    sql: INSERT_AFTER_CHANGE,
    params: [uuidv7(), type, subject, time, actor, correlationId, address, json, change],
    notification: { type: "journal.entry_added", entryType: type, subject, data: json },
  };
}

/** Returns the statement that records something that changed no row. */
export function eventEntry<Data = JournalData>(actor: Actor, draft: DraftOf<Data>, time?: number): Statement {
  return { ...journalEntry<Data>(actor, draft, time), sql: INSERT };
}
