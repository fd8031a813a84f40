import { expect, test } from "vitest";
import type { ActiveHours } from "../../../../generated/gateway/types.ts";
import { activeTimes } from "./active-hours.ts";

const MINUTE = 60_000;

/** Returns the times between two others, as the clock of the zone shows them. */
function times(minutes: number, hours: ActiveHours, from: string, until: string): string[] {
  const found: string[] = [];
  const schedule = activeTimes(minutes * MINUTE, hours);
  const format = new Intl.DateTimeFormat("en-GB", {
    ...{ timeZone: hours.timeZone, hourCycle: "h23", weekday: "short", hour: "2-digit", minute: "2-digit" },
  });
  const end = Date.parse(until);
  for (let time = schedule.next(Date.parse(from)); time !== null && time <= end; time = schedule.next(time)) {
    found.push(format.format(time).replace(",", ""));
    expect(schedule.last(time, 1)).toEqual([time]);
  }
  expect(schedule.last(end, found.length).map((time) => format.format(time).replace(",", ""))).toEqual(found.toReversed());
  return found;
}

test("runs begin with the active hours and end before their end, on the days that are named", () => {
  const hours: ActiveHours = { from: "09:00", to: "10:30", days: ["MON", "WED"], timeZone: "Europe/Vienna" };
  expect(times(30, hours, "2026-06-01T00:00Z", "2026-06-04T00:00Z")).toEqual([
    ...["Mon 09:00", "Mon 09:30", "Mon 10:00"],
    ...["Wed 09:00", "Wed 09:30", "Wed 10:00"],
  ]);
});

test("active hours may pass midnight, and last a whole day if they end when they begin", () => {
  const night: ActiveHours = { from: "22:00", to: "01:00", days: ["FRI"], timeZone: "UTC" };
  expect(times(60, night, "2026-06-04T00:00Z", "2026-06-07T00:00Z")).toEqual(["Fri 22:00", "Fri 23:00", "Sat 00:00"]);
  const always: ActiveHours = { from: "08:00", to: "08:00", timeZone: "UTC" };
  expect(times(480, always, "2026-06-04T07:00Z", "2026-06-05T08:00Z")).toEqual(["Thu 08:00", "Thu 16:00", "Fri 00:00", "Fri 08:00"]);
});

test("an interval longer than the active hours gives one run a day", () => {
  expect(times(1440, { from: "09:00", to: "17:00", timeZone: "UTC" }, "2026-06-01T00:00Z", "2026-06-03T00:00Z")).toEqual([
    "Mon 09:00",
    "Tue 09:00",
  ]);
});

test("intervals are real time when the clock changes", () => {
  const hours: ActiveHours = { from: "00:30", to: "04:30", timeZone: "Europe/Vienna" };
  expect(times(60, hours, "2026-03-28T22:00Z", "2026-03-29T10:00Z")).toEqual(["Sun 00:30", "Sun 01:30", "Sun 03:30"]);
  expect(times(60, hours, "2026-10-24T21:00Z", "2026-10-25T10:00Z")).toEqual([
    "Sun 00:30",
    "Sun 01:30",
    "Sun 02:30",
    "Sun 02:30",
    "Sun 03:30",
  ]);
});
