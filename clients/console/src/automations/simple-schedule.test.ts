import * as fc from "fast-check";
import { expect, test } from "vitest";
import { cronOf, readCron, type SimpleSchedule, WEEKDAYS } from "./simple-schedule.ts";

const TIME = fc
  .tuple(fc.nat({ max: 23 }), fc.nat({ max: 59 }))
  .map((parts) => parts.map((part) => String(part).padStart(2, "0")).join(":"));
const SCHEDULE: fc.Arbitrary<SimpleSchedule> = fc.oneof(
  fc.record({ every: fc.constant("hour" as const), minute: fc.nat({ max: 59 }) }),
  fc.record({ every: fc.constant("day" as const), time: TIME }),
  fc.record({ every: fc.constant("week" as const), days: fc.subarray([...WEEKDAYS], { minLength: 1 }), time: TIME }),
  fc.record({ every: fc.constant("month" as const), day: fc.integer({ min: 1, max: 31 }), time: TIME }),
);

test("a schedule is the same after it was written as a cron pattern", async () => {
  await fc.assert(
    fc.property(SCHEDULE, (schedule) => {
      expect(readCron(cronOf(schedule))).toEqual(schedule);
    }),
  );
});

test("days of the week are read as people write them", () => {
  expect(readCron("0 9 * * 1-5")).toEqual({ every: "week", days: ["MON", "TUE", "WED", "THU", "FRI"], time: "09:00" });
  expect(readCron("5 7 * * sat,0")).toEqual({ every: "week", days: ["SAT", "SUN"], time: "07:05" });
});

test.each([
  "*/5 * * * *",
  "0 9 1 * MON",
  "0 9 * 6 *",
  "0 9 * * FRI-MON",
  "0 9 * * X",
  "0 9 L * *",
  "0 25 * * *",
  "0 9 0 * *",
  "",
  "0 0 9 * * *",
])("the pattern %j stays a pattern", (cron) => expect(readCron(cron)).toBeNull());
