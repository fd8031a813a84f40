import type { ActiveHours } from "../../../../generated/gateway/types.ts";
import { type CronSchedule, cronSchedule } from "./cron-schedule.ts";

/**
 * Returns the times that follow each other at an interval within active hours, which begin with the first one. Intervals are real time, also
 * when the clock changes.
 */
export function activeTimes(intervalMs: number, { from, to, days, timeZone }: ActiveHours): CronSchedule {
  const openings = cronSchedule(`${minuteAndHour(from)} * * ${days?.join(",") ?? "*"}`, timeZone);
  const closings = cronSchedule(`${minuteAndHour(to)} * * *`, timeZone);
  const closingOf = (opening: number) => closings.next(opening) ?? Number.POSITIVE_INFINITY;
  return {
    next(after) {
      const [opening] = openings.last(after, 1);
      if (opening !== undefined) {
        const time = opening + (Math.floor((after - opening) / intervalMs) + 1) * intervalMs;
        if (time < closingOf(opening)) return time;
      }
      return openings.next(after);
    },
    last(until, count) {
      const times: number[] = [];
      for (const opening of openings.last(until, count)) {
        const latest = Math.min(until, closingOf(opening) - 1);
        for (let index = Math.floor((latest - opening) / intervalMs); index >= 0 && times.length < count; index--)
          times.push(opening + index * intervalMs);
      }
      return times;
    },
  };
}

function minuteAndHour(time: string): string {
  const [hour, minute] = time.split(":").map(Number);
  return `${minute} ${hour}`;
}
