import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import { runJobNow } from "../../../core/jobs/add-job.ts";
import { LaterError } from "../../../core/jobs/job.ts";
import type { ReaderDefinition } from "../../../core/jobs/journal-readers.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { StoredEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import type { AutomationStore } from "../automation-store.ts";
import { renewRun } from "../repeat-run.ts";
import { reportDailyLimit } from "../run-notices.ts";
import { addRunJob, RUN_JOB, startRun } from "../run-store.ts";
import { costLimit, dayOf, isReserved, reachedLimit } from "./daily-limits.ts";
import { countRun, holdRun, type LimitStore } from "./limit-store.ts";

const RELEASING_ENTRIES: ReadonlySet<string> = new Set(["automation.changed", "automation.paused", "automation.resumed"]);

export interface AdmissionOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly limitStore: Pick<LimitStore, "dailyUse">;
}

/** Delay before a run is tried again while other runs have reserved the credits of the day, in ms. */
const RESERVED_MS = 2000;

/**
 * Starts a queued run if the limits of its automation let it, or lets a run continue. A run starts with the current settings, so that a
 * repair also helps those that have waited.
 *
 * @returns the run with the cost limit that it has now; null if a pause holds it
 * @throws LaterError if the run has to wait
 */
export async function admitRun(
  { storage, limitStore, now }: AdmissionOptions,
  tenantId: string,
  automation: StoredAutomation,
  run: StoredRun,
): Promise<(StoredRun & { startedAt: number }) | null> {
  const transact = (statements: Statement[]) => storage.transact({ kind: "registry", tenantId }, statements);
  const isQueued = run.status === "queued";
  if (isQueued && automation.state === "paused" && !run.ignoresPause) return null;
  const time = now();
  if (isQueued && run.notBefore !== null && time < run.notBefore) throw new LaterError(run.notBefore, "The provider is overloaded.");
  const day = dayOf(time);
  const { maxRunsPerDay, maxCostPerDay } = automation.definition;
  const { definition: settings } = isQueued ? automation : run;
  const limits = omitUndefined({ maxCost: settings.maxCost, maxRunsPerDay, maxCostPerDay });
  const use = await limitStore.dailyUse(tenantId, run, day);
  if (isQueued) {
    const reached = reachedLimit(limits, use);
    if (reached !== null) {
      await transact([...holdRun(run, "dailyLimit"), ...reportDailyLimit(automation, reached, day)]);
      throw new LaterError((day + 1) * DAY_MS, "The daily limit is reached.");
    }
    if (isReserved(limits, use)) throw new LaterError(time + RESERVED_MS, "Other runs have reserved the credits of the day.");
    const isLimited = maxRunsPerDay !== undefined || maxCostPerDay !== undefined;
    const counted = countRun(automation.id, day, isLimited ? use.runs : null);
    await transact([...startRun(run, time), ...renewRun(run, settings), counted]).catch((error: unknown) => {
      // The automation was paused, or another run has started.
      throw isConditionFailure(error) ? new LaterError(time) : error;
    });
  }
  const definition = { ...settings, ...omitUndefined({ maxCost: costLimit(limits, use, run.countedCost) }) };
  return { ...run, definition, startedAt: run.startedAt ?? time };
}

interface ReleaseOptions {
  readonly automations: Pick<AutomationStore, "read">;
  readonly limitStore: Pick<LimitStore, "held">;
}

/** Returns a reader that also lets the jobs of held runs decide again whenever their automation changes. */
export function withReleases(reader: ReaderDefinition, options: ReleaseOptions): ReaderDefinition {
  return {
    ...reader,
    read: async (tenantId, entries) => [...(await releases(options, tenantId, entries)), ...(await reader.read(tenantId, entries))],
  };
}

async function releases(
  { automations, limitStore }: ReleaseOptions,
  tenantId: string,
  entries: readonly StoredEntry[],
): Promise<Statement[]> {
  const statements: Statement[] = [];
  for (const subject of new Set(entries.filter(({ type }) => RELEASING_ENTRIES.has(type)).map((entry) => entry.subject))) {
    const automation = await automations.read(tenantId, subject.slice("automations/".length));
    if (automation === null) continue;
    for (const { id, heldBy } of await limitStore.held(tenantId, automation.id)) {
      if (heldBy !== "pause") statements.push(runJobNow({ type: RUN_JOB, dedupeKey: id }));
      else if (automation.state === "active")
        statements.push(...holdRun({ id, automationId: automation.id }, null), ...addRunJob(automation, id));
    }
  }
  return statements;
}
