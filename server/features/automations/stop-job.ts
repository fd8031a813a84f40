import { addJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition, JobType } from "../../core/jobs/job.ts";
import type { ReaderDefinition } from "../../core/jobs/journal-readers.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { type BackgroundSessions, nullIfDeleted } from "../../sessions/owners/background-sessions.ts";

const STOP_JOB: JobType<{ readonly runId: string }> = "automation.stop";

const OPEN_TURNS = `
  SELECT turns.session_id AS "sessionId", turns.turn_id AS "turnId", created_by AS "userId"
  FROM (
    SELECT id, session_id, turn_id FROM automation_runs WHERE id = ?
    UNION ALL SELECT run_id, session_id, turn_id FROM automation_steps WHERE run_id = ? AND status = 'cancelled') AS turns
  JOIN automation_runs USING (id) JOIN automations ON automations.id = automation_id
  WHERE turns.turn_id IS NOT NULL`;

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
      type Turn = { sessionId: string; turnId: string; userId: string };
      for (const turn of await storage.query<Turn>({ kind: "registry", tenantId }, OPEN_TURNS, [runId, runId])) {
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
