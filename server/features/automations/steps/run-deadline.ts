import type { RunError } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { type BackgroundSessions, nullIfDeleted, type Period } from "../../../sessions/api/background/background-sessions.ts";
import type { StoredRun } from "../automation.ts";
import type { RunStore } from "../run-store.ts";
import type { StepStore } from "./step-store.ts";
import { coveredMs } from "./stored-step.ts";

export interface RunDeadlineOptions extends Pick<ModuleContext, "storage" | "now" | "logger"> {
  readonly runs: Pick<RunStore, "read">;
  readonly steps: Pick<StepStore, "list">;
  readonly background: Pick<BackgroundSessions, "pauses">;
}

/** Shortest interval between two checks, in ms. Each reads the logs of the run's sessions. */
const CHECK_MS = 15_000;

/**
 * Calls a function when a run exceeds its time limit. The time for which its sessions are paused does not count.
 *
 * @param startedAt time from which the limit counts, in Unix milliseconds
 * @returns a function that cancels the call
 */
export function watchDeadline(
  options: RunDeadlineOptions,
  tenantId: string,
  { id: runId, definition: { timeoutMinutes } }: StoredRun,
  startedAt: number,
  onExceeded: (error: RunError) => void,
): () => void {
  const { now, logger } = options;
  const deadline = startedAt + timeoutMinutes * 60_000;
  let isCancelled = false;
  const check = async () => {
    const paused = await pausedMs(options, tenantId, runId).catch((error: unknown) => {
      logger.warn({ tenantId, runId, error }, "reading the pauses of a run failed");
      return 0;
    });
    if (isCancelled) return;
    const left = deadline + paused - now();
    if (paused > 0 && left > 0) timer = setTimeout(check, Math.max(CHECK_MS, left));
    else onExceeded({ code: "UPSTREAM_TIMEOUT", message: `The run exceeded its time limit of ${timeoutMinutes} minutes.` });
  };
  let timer = setTimeout(check, Math.max(0, deadline - now()));
  return () => {
    isCancelled = true;
    clearTimeout(timer);
  };
}

/** Returns the time since the start of a run for which one of its sessions, or a reviewer of one, was paused. */
async function pausedMs({ storage, runs, steps, background }: RunDeadlineOptions, tenantId: string, runId: string): Promise<number> {
  const run = await runs.read(tenantId, runId);
  if (run === null || run.startedAt === null) return 0;
  const { startedAt } = run;
  const sessionIds = new Set([run, ...(await steps.list(tenantId, runId))].flatMap(({ sessionId }) => sessionId ?? []));
  if (run.definition.review !== undefined) {
    // @reads sessions: the reviewers of a session are its attempts.
    const sql = "SELECT id FROM sessions WHERE attempt_of = ?";
    for (const { id } of await storage.query<{ id: string }>({ kind: "registry", tenantId }, sql, [run.sessionId])) sessionIds.add(id);
  }
  const periods = await Promise.all([...sessionIds].map((sessionId) => background.pauses({ tenantId, sessionId }).catch(nullIfDeleted)));
  return coveredMs(periods.flatMap((ofSession) => ofSession ?? []).map(([from, to]): Period => [Math.max(from, startedAt), to]));
}
