import type { CatchUpPolicy } from "../../../../generated/gateway/types.ts";
import type { JobDefinition } from "../../../core/jobs/job.ts";
import { type AutomationStore, expectUnchanged, FIRE_JOB, type FireInput, plan, timetableOf } from "../automation-store.ts";
import { addRun } from "../run-store.ts";
import { lastSlots, nextSlot, type Slot, type Timetable } from "./schedule.ts";

/** Delay after which a planned time counts as missed, in ms. */
const LATE_MS = 60_000;
/** Maximum number of missed times that are made up for. */
const MAX_CAUGHT_UP = 10;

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

/** Consequences of a planned time that has come. */
interface DueRuns {
  /** Planned times that run now, the oldest one first. */
  readonly run: readonly Slot[];
  /** The newest time that was missed permanently; null if there is none. */
  readonly missed: Slot | null;
  /** The planned time to wait for; null if there is none. */
  readonly next: Slot | null;
}

/**
 * Decides what to do at a planned time.
 *
 * @param slot the earliest planned time that has not been dealt with
 * @param now Unix milliseconds
 */
export function dueRuns(slot: Slot, timetable: Timetable, policy: CatchUpPolicy, now: number): DueRuns {
  const latest = now - LATE_MS;
  if (slot.time >= latest) return { run: [slot], missed: null, next: nextSlot(timetable, slot.time) };
  const next = nextSlot(timetable, latest - 1);
  const slots = lastSlots(timetable, slot.time, latest - 1, policy === "all" ? MAX_CAUGHT_UP : 1);
  const newest = slots.at(-1) ?? slot;
  if (policy === "none") return { run: [], missed: newest, next };
  return { run: policy === "one" ? [newest] : slots, missed: null, next };
}
