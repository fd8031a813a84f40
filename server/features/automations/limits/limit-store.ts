import type { RunHold } from "../../../../generated/gateway/types.ts";
import { BY_GATEWAY, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { StoredRun } from "../automation.ts";
import { type DailyUse, millionths } from "./daily-limits.ts";

const DAILY_USE = `
  SELECT coalesce(max(runs), 0) AS runs, coalesce(max(cost), 0) AS cost,
    (SELECT count(*) FROM automation_runs WHERE automation_id = ? AND ended_at IS NULL AND status = 'running' AND id <> ?) AS running
  FROM automation_days WHERE automation_id = ? AND day >= ?`;

/** A day never goes back, although the clocks of gateways differ. */
const ADD_TO_DAY = `ON CONFLICT (automation_id) DO UPDATE SET day = max(counted.day, excluded.day),
    runs = excluded.runs + CASE WHEN counted.day >= excluded.day THEN counted.runs ELSE 0 END,
    cost = excluded.cost + CASE WHEN counted.day >= excluded.day THEN counted.cost ELSE 0 END`;
const COUNT_RUN = `
  INSERT INTO automation_days AS counted (automation_id, day, runs, cost) SELECT id, ?, 1, 0 FROM automations WHERE id = ?
  ${ADD_TO_DAY} WHERE ? IS NULL OR counted.day < excluded.day OR counted.runs = ?`;
const COUNT_COST = `
  INSERT INTO automation_days AS counted (automation_id, day, runs, cost)
  SELECT automation_id, ?, 0, ? - counted_cost FROM automation_runs WHERE id = ? AND counted_cost < ? ${ADD_TO_DAY}`;
const ADD_COST = `
  INSERT INTO automation_days AS counted (automation_id, day, runs, cost) SELECT id, ?, 0, ? FROM automations WHERE id = ? ${ADD_TO_DAY}`;
/** A run that was cancelled has ended before its cost was known. */
const MARK_COUNTED = `
  UPDATE automation_runs SET counted_cost = ?, cost = CASE WHEN ended_at IS NOT NULL THEN ? END WHERE id = ? AND counted_cost < ?`;

type Named = Pick<StoredRun, "id" | "automationId">;

/** Reads what decides whether the runs of an automation start. */
export class LimitStore {
  readonly #storage: Pick<Storage, "query">;

  constructor(storage: Pick<Storage, "query">) {
    this.#storage = storage;
  }

  /** Returns what the automation of a run has used on a day. */
  async dailyUse(tenantId: string, { id, automationId }: Named, day: number): Promise<DailyUse> {
    const [use] = await this.#storage.query<DailyUse>({ kind: "registry", tenantId }, DAILY_USE, [automationId, id, automationId, day]);
    return use ?? { runs: 0, cost: 0, running: 0 };
  }

  /** Returns the number of runs of an automation that have failed in a row. */
  async failures(tenantId: string, automationId: string): Promise<number> {
    const sql = "SELECT failures FROM automations WHERE id = ?";
    const [row] = await this.#storage.query<{ failures: number }>({ kind: "registry", tenantId }, sql, [automationId]);
    return row?.failures ?? 0;
  }

  /** Lists the runs of an automation that something holds, oldest first. */
  held(tenantId: string, automationId: string): Promise<{ id: string; heldBy: RunHold }[]> {
    const sql = `SELECT id, held_by AS "heldBy" FROM automation_runs
      WHERE automation_id = ? AND ended_at IS NULL AND held_by IS NOT NULL ORDER BY number`;
    return this.#storage.query({ kind: "registry", tenantId }, sql, [automationId]);
  }
}

/** Returns the statement that counts a run that starts. It fails unless `before` runs have started on the day; null for any number. */
export function countRun(automationId: string, day: number, before: number | null): Statement {
  return { sql: COUNT_RUN, params: [day, automationId, before, before], expectChanges: 1 };
}

/** Returns the statements that add to a day what a run has cost since it was last counted. @param credits all that it has cost */
export function countCost(id: string, day: number, credits: string): Statement[] {
  const total = Number(millionths(credits));
  return [
    { sql: COUNT_COST, params: [day, total, id, total] },
    { sql: MARK_COUNTED, params: [total, credits, id, total] },
  ];
}

/** Returns the statement that adds the cost of a repair or review to a day. @param cost in millionths of a credit */
export function addCost(automationId: string, day: number, cost: number): Statement {
  return { sql: ADD_COST, params: [day, cost, automationId] };
}

/** Returns the statement that counts a failed run. It fails unless `before` runs have failed in a row. */
export function countFailure(automationId: string, before: number): Statement {
  return {
    sql: "UPDATE automations SET failures = failures + 1 WHERE id = ? AND failures = ?",
    params: [automationId, before],
    expectChanges: 1,
  };
}

/** Returns the statement that ends a series of failed runs. */
export function forgetFailures(automationId: string): Statement {
  return { sql: "UPDATE automations SET failures = 0 WHERE id = ? AND failures > 0", params: [automationId] };
}

/** Returns the statements that record why a queued run does not start; null if nothing holds it. */
export function holdRun(run: Named, heldBy: RunHold | null): Statement[] {
  const sql = "UPDATE automation_runs SET held_by = ? WHERE id = ? AND status = 'queued' AND held_by IS DISTINCT FROM ?";
  return [{ sql, params: [heldBy, run.id, heldBy] }, holdEntry(run, heldBy)];
}

/**
 * Returns the statements with which the job of a run ends during a pause. If the automation was resumed meanwhile, they fail, and the job is
 * repeated.
 */
export function holdDuringPause(run: Named): Statement[] {
  const sql = `UPDATE automation_runs SET held_by = 'pause'
    WHERE id = ? AND (SELECT state FROM automations WHERE id = automation_id) = 'paused'`;
  return [{ sql, params: [run.id], expectChanges: 1 }, holdEntry(run, "pause")];
}

function holdEntry({ id: runId, automationId }: Named, heldBy: RunHold | null): Statement {
  const subject = `automations/${automationId}`;
  if (heldBy === null) return journalEntry(BY_GATEWAY, { type: "automation_run.released", subject, data: { runId } });
  return journalEntry(BY_GATEWAY, { type: "automation_run.held", subject, data: { runId, heldBy } });
}

/** Returns the statements that end a pause for the runs of an automation, so that the next pause holds all of them. */
export function endPause(automationId: string): Statement[] {
  const sql = "UPDATE automation_runs SET ignores_pause = 0 WHERE automation_id = ? AND ended_at IS NULL AND ignores_pause = 1";
  return [{ sql, params: [automationId] }, forgetFailures(automationId)];
}
