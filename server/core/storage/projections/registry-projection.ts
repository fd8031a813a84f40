import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import { SECTION, type Section } from "../../../../packages/event-log/wal-format.ts";
import { accountingStatements } from "../credit-entries.ts";
import { type Actor, journalEntry } from "../journal-entry.ts";
import type { Statement } from "../requests.ts";
import { IS_PREPARED } from "../session-visibility.ts";
import type { DatabasePool, OpenDatabase } from "../sqlite/database-pool.ts";
import { loggedResponseStatement, type StoredResponse } from "../stored-response.ts";
import { journalStatements, recordedEvents } from "./session-entries.ts";
import { addSection, failureAfter, isGap, type SessionTotals, type StoredTotals, totalsOf } from "./session-totals.ts";

/** Data that the registry copies from the database of a session. */
export interface ProjectedSession extends SessionTotals {
  sessionId: string;
  epoch: string;
  queuedTurns: number;
  /** Sections of the log that lead to this state. Those that the registry does not include yet are recorded in the journal. */
  sections?: readonly Section[];
  /** Whether the log has lost its end. Its new events need entries, although lost ones have had their numbers. */
  isShortened?: boolean;
}

/** For `failure`, null keeps the value, and an empty text removes it. */
const UPDATE = `
  UPDATE sessions SET status = ?, last_seq = ?, updated_at = max(updated_at, ?), queued_turns = ?, epoch = coalesce(?, epoch),
    input_tokens = ?, output_tokens = ?, cost_amount = ?, cost_currency = ?, failure = nullif(coalesce(?, failure), '')
  WHERE id = ?`;

/** A fork or an import stays recognizable by a `copied_seq` above 0. */
const SHORTEN = "UPDATE sessions SET copied_seq = min(copied_seq, max(?, 1)) WHERE id = ?";

const SELECT = `
  SELECT status, last_seq, updated_at, queued_turns, epoch, input_tokens, output_tokens, cost_amount, cost_currency
  FROM sessions WHERE id = ?`;

/** Searches the newest entries of a session, far more than it adds between two syncs. */
const RECENT_END = `
  SELECT 1 FROM (SELECT type, data FROM journal WHERE subject = ? ORDER BY sequence DESC LIMIT 1000) AS recent
  WHERE type IN ('turn.completed', 'turn.stopped', 'turn.failed') AND data LIKE ?`;

const NOTHING_NEW = { events: [], entries: [], accounts: [] };

interface JournaledRow {
  agent_type: string;
  /** Sequence number of the last event that needs no entry. */
  journaled: number;
}

/**
 * Updates the rows of sessions in their tenant's registry, records the new events in its journal, and stores responses. Does nothing if
 * the tenant was removed: nothing that an earlier process has left creates it again.
 *
 * @param isRepeatable whether the changes need no sync, because the write-ahead log has them and they add no entry
 */
export function projectSessions(pool: DatabasePool, tenantId: string, sessions: readonly ProjectedSession[], isRepeatable = false): void {
  const registry = writableRegistry(pool, tenantId);
  if (registry === undefined) return;
  const project = () => {
    for (const session of sessions) {
      const { sessionId, sections = [] } = session;
      if (session.isShortened) registry.statement(SHORTEN).run(session.lastSeq, sessionId);
      const { events, entries, accounts } = newEntries(registry, sessionId, sections, session.isShortened);
      const answers = sections.flatMap(answerStatements);
      insert(registry, [updateTotals(session, events), ...entries, ...answers, ...accounts]);
      registry.countRows(1 + entries.length + answers.length + accounts.length);
      if (entries.length > 0) pool.recorded.add(tenantId);
    }
  };
  if (isRepeatable) registry.repeatableTransaction(project);
  else registry.transaction(project);
}

/** Returns the statement that updates the row of a session. Keeps the epoch if it is null. @param events the new recorded ones */
export function updateTotals(
  session: Omit<ProjectedSession, "epoch"> & { epoch: string | null },
  events: readonly DurableEvent[],
): Statement {
  const { sessionId, status, lastSeq, updatedAt, queuedTurns, epoch, inputTokens, outputTokens, cost } = session;
  const costs = [cost?.amount ?? null, cost?.currency ?? null];
  const failure = events.map(failureAfter).findLast((changed) => changed !== undefined);
  const stored = failure === undefined ? null : failure === null ? "" : JSON.stringify(failure);
  return { sql: UPDATE, params: [status, lastSeq, updatedAt, queuedTurns, epoch, inputTokens, outputTokens, ...costs, stored, sessionId] };
}

/**
 * Returns the statements that remove the row of a session, and record it. A prepared session leaves no entry.
 *
 * @param entries precede that of the deletion
 */
export function deletionOf(sessionId: string, actor: Actor, entries: readonly Statement[] = []): Statement[] {
  const deleted = { type: "session.deleted", subject: `sessions/${sessionId}`, data: {}, before: {}, after: null } as const;
  const params = [sessionId];
  return [
    // An entry is added only if the statement before it has changed a row.
    { sql: `DELETE FROM sessions WHERE id = ? AND ${IS_PREPARED}`, params },
    { sql: "DELETE FROM sessions WHERE id = ?", params },
    ...entries,
    journalEntry(actor, deleted),
  ];
}

/** Returns undefined if the tenant was removed, or in a cluster, whose commits carry these changes themselves. */
function writableRegistry(pool: DatabasePool, tenantId: string): OpenDatabase | undefined {
  return pool.hasCopies ? undefined : pool.find({ kind: "registry", tenantId });
}

/** Returns the statements that record the events that the row of a session does not include yet, and those that charge its turns. */
function newEntries(
  registry: OpenDatabase,
  sessionId: string,
  sections: readonly Section[],
  areAllNew = false,
): { events: readonly DurableEvent[]; entries: readonly Statement[]; accounts: readonly Statement[] } {
  const recorded = recordedEvents(sections);
  if (recorded.length === 0) return NOTHING_NEW;
  const row = registry.statement("SELECT agent_type, max(last_seq, copied_seq) AS journaled FROM sessions WHERE id = ?").get(sessionId) as
    | JournaledRow
    | undefined;
  if (row === undefined) return NOTHING_NEW;
  const events = recorded.filter(({ seq }) => areAllNew || seq > row.journaled);
  const accounts = events.flatMap((event) => (isSecondEnd(registry, event) ? [] : accountingStatements(event)));
  return { events, entries: journalStatements(events, row.agent_type), accounts };
}

/** Whether a restart ends a turn that is already counted. A power cut can lose its first end in the log, and keep it in the registry. */
function isSecondEnd(registry: OpenDatabase, event: DurableEvent): boolean {
  if (event.type !== "turn_error" || event.code !== "GATEWAY_RESTARTED") return false;
  return registry.statement(RECENT_END).get(`sessions/${event.sessionId}`, `%"turnId":"${event.turnId}"%`) !== undefined;
}

/** Returns the statement that stores the response in a section; none for other sections. */
function answerStatements({ kind, payload }: Section): Statement[] {
  return kind === SECTION.answer ? [loggedResponseStatement(JSON.parse(payload.toString("utf8")) as StoredResponse)] : [];
}

function insert(registry: OpenDatabase, statements: readonly Statement[]): void {
  for (const { sql, params } of statements) registry.statement(sql).run(...params);
}

/** Reads the row of a session in the registry; undefined if the session was deleted, or its tenant removed. */
export function registeredSession(pool: DatabasePool, tenantId: string, sessionId: string): ProjectedSession | undefined {
  const name = { kind: "registry", tenantId } as const;
  if (!pool.exists(name)) return undefined;
  const row = pool.read(name, (registry) => registry.statement(SELECT).get(sessionId)) as
    | (StoredTotals & { epoch: string; queued_turns: number })
    | undefined;
  return row === undefined ? undefined : { sessionId, epoch: row.epoch, queuedTurns: row.queued_turns, ...totalsOf(row) };
}

/**
 * Returns the row of a session after further sections of its log. The number of queued turns stays: it is only known once the sections
 * are applied to the database of the session.
 *
 * @returns undefined if events are missing between the row and the sections, as after the registry was restored from a backup
 */
export function addToRegistered(session: ProjectedSession, sections: readonly Section[]): ProjectedSession | undefined {
  let totals: SessionTotals = session;
  for (const section of sections) {
    if (section.kind !== SECTION.events) continue;
    if (isGap(totals.lastSeq, section)) return undefined;
    totals = addSection(totals, section);
  }
  return { ...session, ...totals };
}

/**
 * Removes a session from the registry, and records the deletion in the journal. Does nothing if the tenant was removed.
 *
 * @param sections the end of its log, which the registry may not include yet
 */
export function unregisterSession(
  pool: DatabasePool,
  tenantId: string,
  sessionId: string,
  actor: Actor,
  sections: readonly Section[],
): void {
  const registry = writableRegistry(pool, tenantId);
  if (registry === undefined) return;
  registry.transaction(() => {
    const { entries, accounts } = newEntries(registry, sessionId, sections);
    insert(registry, [...accounts, ...deletionOf(sessionId, actor, entries)]);
  });
  pool.recorded.add(tenantId);
}
