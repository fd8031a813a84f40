import type { AutomationTrigger, IntervalTrigger, ScheduleTrigger } from "../../../../generated/gateway/types.ts";
import { pauseIfBusy } from "../../../core/util/time-slice.ts";
import { activeTimes } from "./active-hours.ts";
import { cronSchedule } from "./cron-schedule.ts";

/** A planned time of an automation. */
export interface Slot {
  /** Unix milliseconds. */
  readonly time: number;
  /** Type of the trigger that plans it. */
  readonly cause: "schedule" | "interval";
}

/** Everything that decides on the planned times of an automation. */
export interface Timetable {
  readonly triggers: readonly AutomationTrigger[];
  /** Time from which intervals count, in Unix milliseconds. */
  readonly anchor: number;
}

type TimedTrigger = ScheduleTrigger | IntervalTrigger;

/**
 * Returns the first planned time after another one; null if there is none. Triggers that plan the same time share it, so that the automation
 * runs once.
 */
export function nextSlot({ triggers, anchor }: Timetable, after: number): Slot | null {
  const slots = triggers.filter(isTimed).flatMap((trigger) => {
    const time = nextTime(trigger, anchor, after);
    return time === null ? [] : [{ time, cause: trigger.type }];
  });
  return slots.reduce<Slot | null>((first, slot) => (first === null || slot.time < first.time ? slot : first), null);
}

/** Returns the next planned times after a time, the first one first. */
export async function nextSlots({ triggers, anchor }: Timetable, after: number, count: number): Promise<Slot[]> {
  const slots: Slot[] = [];
  const cursors = triggers.filter(isTimed).map((trigger) => ({ trigger, time: after }));
  while (slots.length < count) {
    const last = slots.at(-1)?.time ?? after;
    for (const cursor of cursors.filter(({ time }) => time <= last)) {
      await pauseIfBusy();
      cursor.time = nextTime(cursor.trigger, anchor, last) ?? Number.POSITIVE_INFINITY;
    }
    const [first] = cursors.filter(({ time }) => Number.isFinite(time)).sort((left, right) => left.time - right.time);
    if (first === undefined) break;
    slots.push({ time: first.time, cause: first.trigger.type });
  }
  return slots;
}

/** Returns the last planned times from `from` up to `until`, the oldest one first. */
export function lastSlots({ triggers, anchor }: Timetable, from: number, until: number, count: number): Slot[] {
  const slots = new Map<number, Slot>();
  for (const trigger of triggers.filter(isTimed)) {
    for (const time of lastTimes(trigger, anchor, until, count)) {
      if (time >= from && !slots.has(time)) slots.set(time, { time, cause: trigger.type });
    }
  }
  return [...slots.values()].sort((left, right) => left.time - right.time).slice(-count);
}

function isTimed(trigger: AutomationTrigger): trigger is TimedTrigger {
  return trigger.type === "schedule" || trigger.type === "interval";
}

function nextTime(trigger: TimedTrigger, anchor: number, after: number): number | null {
  if (trigger.type === "schedule") return cronSchedule(trigger.cron, trigger.timeZone).next(after);
  const interval = trigger.seconds * 1000;
  if (trigger.activeHours !== undefined) return activeTimes(interval, trigger.activeHours).next(after);
  return anchor + Math.max(1, Math.floor((after - anchor) / interval) + 1) * interval;
}

function lastTimes(trigger: TimedTrigger, anchor: number, until: number, count: number): number[] {
  if (trigger.type === "schedule") return cronSchedule(trigger.cron, trigger.timeZone).last(until, count);
  const interval = trigger.seconds * 1000;
  if (trigger.activeHours !== undefined) return activeTimes(interval, trigger.activeHours).last(until, count);
  const latest = Math.floor((until - anchor) / interval);
  return Array.from({ length: Math.min(count, Math.max(0, latest)) }, (_, index) => anchor + (latest - index) * interval);
}
