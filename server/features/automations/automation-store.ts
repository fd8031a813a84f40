import { addJob, cancelJob } from "../../core/jobs/add-job.ts";
import { type Columns, fromRows, json, toSql } from "../../core/storage/columns.ts";
import { type Actor, type EntryDraft, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { type Definition, definedPart, type StoredAutomation } from "./automation.ts";
import { nextSlot, type Slot } from "./triggers/schedule.ts";

/** Type of the jobs that wait for planned times. Their key is made by `slotKey`. */
export const FIRE_JOB = "automation.fire";

/** Input of the jobs that wait for planned times. */
export interface FireInput {
  readonly automationId: string;
  readonly slot: Slot;
}

/** Fields that a change of an automation replaces. */
export type AutomationChange = Partial<
  Pick<StoredAutomation, "name" | "definition" | "state" | "problem" | "anchor" | "secrets" | "sessionId">
>;

const DEFINITION = json<Definition>("definition");

const CHANGEABLE: Columns<Required<AutomationChange>> = {
  name: "name",
  // Earlier releases have stored every field of a request.
  definition: { ...DEFINITION, read: (row) => definedPart(DEFINITION.read(row)) },
  state: "state",
  problem: "problem",
  anchor: "anchor",
  secrets: "secrets",
  sessionId: "session_id",
};

const COLUMNS: Columns<StoredAutomation> = {
  ...CHANGEABLE,
  number: "number",
  id: "id",
  nextAt: "next_at",
  createdBy: "created_by",
  createdAt: "created_at",
  updatedAt: "updated_at",
  version: "version",
};

// @reads jobs: one query finds them among all automations.
const STALLED = `SELECT * FROM automations WHERE state = 'active' AND next_at IS NOT NULL AND (
  SELECT 1 FROM jobs WHERE type = '${FIRE_JOB}' AND dedupe_key = automations.id || '/' || next_at AND ended_at IS NULL) IS NULL`;

/** Reads the automations of a tenant. */
export class AutomationStore {
  readonly #storage: Pick<Storage, "query" | "tenantsWhere">;

  constructor(storage: Pick<Storage, "query" | "tenantsWhere">) {
    this.#storage = storage;
  }

  async read(tenantId: string, id: string): Promise<StoredAutomation | null> {
    const [automation] = await this.#query(tenantId, "SELECT * FROM automations WHERE id = ?", [id]);
    return automation ?? null;
  }

  /** Lists automations, newest first. @param before `number` of the last automation of the previous page */
  list(tenantId: string, before: number, limit: number): Promise<StoredAutomation[]> {
    return this.#query(tenantId, "SELECT * FROM automations WHERE number < ? ORDER BY number DESC LIMIT ?", [before, limit]);
  }

  /** Lists the active automations that entries of the journal can start. */
  withEvents(tenantId: string): Promise<StoredAutomation[]> {
    return this.#query(tenantId, "SELECT * FROM automations WHERE has_events = 1 AND state = 'active' ORDER BY number", []);
  }

  ofUser(tenantId: string, userId: string): Promise<StoredAutomation[]> {
    return this.#query(tenantId, "SELECT * FROM automations WHERE created_by = ? ORDER BY number", [userId]);
  }

  /** Lists the active automations whose next planned time no job waits for, because somebody has cancelled it. */
  stalled(tenantId: string): Promise<StoredAutomation[]> {
    return this.#query(tenantId, STALLED, []);
  }

  /** Lists the tenants that may have `stalled` automations. */
  tenantsWithStalled(): Promise<string[]> {
    return this.#storage.tenantsWhere(STALLED);
  }

  /** Lists the tenants that may have automations for GitHub. */
  tenantsWithGithub(): Promise<string[]> {
    return this.#storage.tenantsWhere("SELECT 1 FROM automations WHERE definition ->> 'github' IS NOT NULL");
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredAutomation[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

/** Returns the statements that add an automation. The first one fails if the tenant has `max` automations. */
export function insertAutomation(automation: StoredAutomation, max: number, by: Actor): Statement[] {
  const { id, definition, state, anchor, createdBy, createdAt, updatedAt } = automation;
  const { names, placeholders, values } = toSql(CHANGEABLE, automation);
  const sql = `INSERT INTO automations (${names}, id, has_events, created_by, created_at, updated_at)
    SELECT ${placeholders}, ?, ?, ?, ?, ? WHERE (SELECT count(*) FROM automations) < ?`;
  return [
    { sql, params: [...values, id, hasEvents(definition), createdBy, createdAt, updatedAt, max], expectChanges: 1 },
    journalEntry(by, { ...automationEntry(id, "automation.created"), before: null, after: auditedState(automation) }),
    ...plan(automation, state === "active" ? nextSlot(timetableOf(automation), anchor) : null),
  ];
}

/**
 * Returns the statements that change an automation, and let it wait for the planned time that follows. The first one fails if it has changed since
 * it was read.
 */
export function updateAutomation(
  automation: StoredAutomation,
  change: AutomationChange,
  type: "automation.changed" | "automation.paused" | "automation.resumed",
  now: number,
  by: Actor,
): Statement[] {
  const changed = { ...automation, ...change };
  const { id, definition, state } = changed;
  const { assignments, values } = toSql(CHANGEABLE, changed);
  const sql = `UPDATE automations SET ${assignments}, has_events = ?, updated_at = ?, version = version + 1 WHERE id = ? AND version = ?`;
  const isSame = change.definition === undefined && change.anchor === undefined && change.state === undefined;
  return [
    { sql, params: [...values, hasEvents(definition), now, id, automation.version], expectChanges: 1 },
    journalEntry(by, { ...automationEntry(id, type), before: auditedState(automation), after: auditedState(changed) }),
    ...(isSame ? [] : [...unplan(automation), ...plan(changed, state === "active" ? nextSlot(timetableOf(changed), now) : null)]),
  ];
}

/** Returns the statements that pause an automation for a reason that its creator should know, whatever has changed since it was read. */
export function pauseAutomation(automation: StoredAutomation, problem: string, now: number, by: Actor): Statement[] {
  const sql = `UPDATE automations SET state = 'paused', problem = ?, next_at = NULL, updated_at = ?, version = version + 1
    WHERE id = ? AND state = 'active'`;
  const change = { before: auditedState(automation), after: auditedState({ ...automation, state: "paused" }) };
  return [
    { sql, params: [problem, now, automation.id] },
    journalEntry(by, { ...automationEntry(automation.id, "automation.paused"), ...change }),
    ...unplan(automation),
  ];
}

/**
 * Returns the statements that give an automation another creator, whatever has changed since it was read. Its runs do not continue in the
 * session of the former one.
 */
export function transferAutomation(automation: StoredAutomation, createdBy: string, now: number, by: Actor): Statement[] {
  const sql = "UPDATE automations SET created_by = ?, session_id = NULL, updated_at = ?, version = version + 1 WHERE id = ?";
  const change = { before: { createdBy: automation.createdBy }, after: { createdBy } };
  return [
    { sql, params: [createdBy, now, automation.id] },
    journalEntry(by, { ...automationEntry(automation.id, "automation.changed"), ...change }),
  ];
}

/** Returns the statements that delete an automation with its runs. The first one fails if it has changed since it was read. */
export function deleteAutomation(automation: StoredAutomation, by: Actor): Statement[] {
  const { id, version } = automation;
  return [
    { sql: "DELETE FROM automations WHERE id = ? AND version = ?", params: [id, version], expectChanges: 1 },
    journalEntry(by, { ...automationEntry(id, "automation.deleted"), before: auditedState(automation), after: null }),
    ...unplan(automation),
  ];
}

/** Returns the statements that let an automation wait for a planned time, or for none. */
export function plan({ id, createdBy }: StoredAutomation, slot: Slot | null): Statement[] {
  const update = { sql: "UPDATE automations SET next_at = ? WHERE id = ?", params: [slot?.time ?? null, id] };
  if (slot === null) return [update];
  const input: FireInput = { automationId: id, slot };
  return [
    update,
    ...addJob({ type: FIRE_JOB, input, runAt: slot.time, priority: "high", dedupeKey: slotKey(id, slot.time), userId: createdBy }),
  ];
}

/** Returns a statement that fails its transaction if the automation or its next planned time has changed since it was read. */
export function expectUnchanged({ id, version, nextAt }: StoredAutomation): Statement {
  const sql = "UPDATE automations SET next_at = next_at WHERE id = ? AND version = ? AND next_at = ?";
  return { sql, params: [id, version, nextAt], expectChanges: 1 };
}

/** Returns the statement that stores the session in which all runs of an automation work, unless it was changed in the meantime. */
export function setOwnSession({ id, version }: StoredAutomation, sessionId: string): Statement {
  return { sql: "UPDATE automations SET session_id = ? WHERE id = ? AND version = ?", params: [sessionId, id, version] };
}

/** Returns everything that decides on the planned times of an automation. */
export function timetableOf({ definition: { triggers }, anchor }: StoredAutomation) {
  return { triggers, anchor };
}

function unplan({ id, nextAt }: StoredAutomation): Statement[] {
  return nextAt === null ? [] : [cancelJob({ type: FIRE_JOB, dedupeKey: slotKey(id, nextAt) })];
}

function slotKey(automationId: string, time: number): string {
  return `${automationId}/${time}`;
}

function hasEvents({ triggers }: Definition): number {
  return triggers.some(({ type }) => type === "event") ? 1 : 0;
}

function automationEntry<Type extends Extract<EntryDraft["type"], `automation.${string}`>>(id: string, type: Type) {
  return { type, subject: `automations/${id}`, data: {} } as const;
}

/** Returns what the audit shows of an automation: everything except its name, prompts and questions, which a person wrote. */
function auditedState({ definition: { prompt: _prompt, steps, ...definition }, state }: StoredAutomation) {
  const audited = steps?.map((step) =>
    Object.fromEntries(Object.entries(step).filter(([name]) => name !== "prompt" && name !== "question")),
  );
  return { ...definition, ...(audited === undefined ? {} : { steps: audited }), state };
}
