import { addJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition, JobType } from "../../core/jobs/job.ts";
import type { ReaderDefinition } from "../../core/jobs/journal-readers.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { type BackgroundSessions, nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { turnsOfCancelledRun } from "./run-store.ts";

const STOP_JOB: JobType<{ readonly runId: string }> = "automation.stop";

/**
 * Returns the jobs that stop the turns of cancelled runs. The job of a run does that too, but in a cluster its gateway may be gone while the
 * turn continues elsewhere.
 */
export function stopJob(storage: Pick<Storage, "query">, sessions: Pick<BackgroundSessions, "stopTurn">): JobDefinition<{ runId: string }> {
  return {
    type: STOP_JOB,
    timeLimit: 60_000,
    waitsFor: "agents",
    removeWhenDone: true,
    async run({ runId }, { tenantId, signal }) {
      for (const turn of await turnsOfCancelledRun(storage, tenantId, runId)) {
        await sessions.stopTurn({ tenantId, ...turn }, signal).catch(nullIfDeleted);
      }
    },
  };
}

/** Returns a reader that also adds such a job for each run that is cancelled. */
export function withStops(reader: ReaderDefinition): ReaderDefinition {
  return {
    ...reader,
    read: async (tenantId, entries) => [
      ...(await reader.read(tenantId, entries)),
      ...entries
        .filter(({ type }) => type === "automation_run.cancelled")
        .flatMap(({ data }) =>
          addJob({ type: STOP_JOB, input: { runId: (JSON.parse(data) as { runId: string }).runId }, priority: "high" }),
        ),
    ],
  };
}
