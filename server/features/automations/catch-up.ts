import type { CatchUpPolicy } from "../../../generated/gateway/types.ts";
import { lastSlots, nextSlot, type Slot, type Timetable } from "./schedule.ts";

/** Delay after which a planned time counts as missed, in ms. */
const LATE_MS = 60_000;
/** Maximum number of missed times that are made up for. */
const MAX_CAUGHT_UP = 10;

/** Consequences of a planned time that has come. */
export interface DueRuns {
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
