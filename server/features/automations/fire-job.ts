import type { JobDefinition } from "../../core/jobs/job.ts";
import { type AutomationStore, expectUnchanged, FIRE_JOB, type FireInput, plan, timetableOf } from "./automation-store.ts";
import { dueRuns } from "./catch-up.ts";
import { addRun } from "./run-store.ts";

/** Returns the jobs that wait for the planned times of automations. Each adds the runs that are due, and the job for the next time. */
export function fireJob(automations: Pick<AutomationStore, "read">, now: () => number): JobDefinition<FireInput> {
  return {
    type: FIRE_JOB,
    timeLimit: 30_000,
    removeWhenDone: true,
    async run({ automationId, slot }, { tenantId }) {
      const automation = await automations.read(tenantId, automationId);
      // The automation was changed in the meantime, and another job waits.
      if (automation === null || automation.nextAt !== slot.time || automation.state !== "active") return [];
      const time = now();
      const { run, missed, next } = dueRuns(slot, timetableOf(automation), automation.definition.catchUp, time);
      return [
        expectUnchanged(automation),
        ...run.flatMap((due) => addRun(automation, { cause: due.cause, plannedAt: due.time, waits: run.length > 1 }, time)),
        ...(missed === null ? [] : addRun(automation, { cause: missed.cause, plannedAt: missed.time, isMissed: true }, time)),
        ...plan(automation, next),
      ];
    },
  };
}
