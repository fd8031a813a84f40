import { expect, test } from "vitest";
import { useSample } from "../../../../scripts/test/sample.ts";
import { cronSchedule, isTimeZone } from "./cron-schedule.ts";
import { dueRuns } from "./fire-job.ts";
import { lastSlots, nextSlot, nextSlots, type Timetable } from "./schedule.ts";

const sample = useSample();

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** Clock changes by an hour, by half an hour, at midnight, in both hemispheres; and a zone without any. */
const CHANGES: readonly (readonly [zone: string, around: string])[] = [
  ["Europe/Vienna", "2026-03-29T01:00Z"],
  ["Europe/Vienna", "2026-10-25T01:00Z"],
  ["America/New_York", "2026-03-08T07:00Z"],
  ["America/New_York", "2026-11-01T06:00Z"],
  ["Australia/Lord_Howe", "2026-04-04T15:00Z"],
  ["Australia/Lord_Howe", "2026-10-03T15:30Z"],
  ["Africa/Cairo", "2026-04-23T22:00Z"],
  ["Africa/Cairo", "2026-10-29T21:00Z"],
  ["Asia/Kolkata", "2026-06-01T00:00Z"],
];

/** A pseudo-random number generator (mulberry32). */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let value = Math.imul(state ^ (state >>> 15), 1 | state);
    value = (value + Math.imul(value ^ (value >>> 7), 61 | value)) ^ value;
    return ((value ^ (value >>> 14)) >>> 0) / 2 ** 32;
  };
}

interface Field {
  text: string;
  has: (value: number) => boolean;
}

/** Returns a random field of a pattern with the values that it stands for, written without the code that is tested. */
function randomField(random: () => number, min: number, max: number): Field {
  const pick = (from: number, to: number) => from + Math.floor(random() * (to - from + 1));
  const kind = pick(0, 5);
  const first = pick(min, max);
  const last = pick(first, max);
  const step = pick(1, Math.max(1, Math.floor((max - min) / 2)));
  if (kind === 0) return { text: "*", has: () => true };
  if (kind === 1) return { text: `*/${step}`, has: (value) => (value - min) % step === 0 };
  if (kind === 2) return { text: `${first}-${last}`, has: (value) => value >= first && value <= last };
  if (kind === 3)
    return { text: `${first}-${last}/${step}`, has: (value) => value >= first && value <= last && (value - first) % step === 0 };
  if (kind === 4) return { text: `${first},${last}`, has: (value) => value === first || value === last };
  return { text: String(first), has: (value) => value === first };
}

/** Returns the times of a pattern by looking at the clock of the zone in every minute. */
function walk(minutes: Field, hours: Field, zone: string, from: number, until: number): number[] {
  const format = new Intl.DateTimeFormat("en-GB", { timeZone: zone, dateStyle: "short", timeStyle: "short", hourCycle: "h23" });
  /** Minutes since 1970 as the clock shows them. */
  const clock = (time: number) => {
    const [day = 0, month = 0, year = 0, hour = 0, minute = 0] = format.format(time).split(/\D+/).map(Number);
    return Date.UTC(year, month - 1, day, hour, minute) / MINUTE;
  };
  const matches = (shown: number) => minutes.has(shown % 60) && hours.has(Math.floor(shown / 60) % 24);
  const followsRealTime = /^\*(\/\d+)?$/.test(hours.text);
  const times: number[] = [];
  // Half a day earlier, so that the walk knows which times occur for the second time.
  let latest = clock(from - 12 * HOUR);
  for (let time = from - 12 * HOUR + MINUTE; time <= until; time += MINUTE) {
    const shown = clock(time);
    let runs = matches(shown);
    if (!followsRealTime) {
      if (shown <= latest) runs = false;
      for (let skipped = latest + 1; skipped < shown; skipped++) runs ||= matches(skipped);
    }
    latest = Math.max(latest, shown);
    if (runs && time > from) times.push(time);
  }
  return times;
}

test("random patterns run when the clock of the zone says so, also when it changes", () => {
  const random = randomFrom(sample.seed + 1);
  for (let round = 0; round < sample.size(15, 100); round++) {
    const [zone, around] = CHANGES[Math.floor(random() * CHANGES.length)] ?? ["UTC", "2026-01-01T00:00Z"];
    const minutes = randomField(random, 0, 59);
    const hours = randomField(random, 0, 23);
    const pattern = `${minutes.text} ${hours.text} * * *`;
    const [from, until] = [Date.parse(around) - 6 * HOUR, Date.parse(around) + 20 * HOUR];
    const timetable: Timetable = { triggers: [{ type: "schedule", cron: pattern, timeZone: zone }], anchor: 0 };
    const expected = walk(minutes, hours, zone, from, until).map((time) => new Date(time).toISOString());
    const found: string[] = [];
    for (let slot = nextSlot(timetable, from); slot !== null && slot.time <= until; slot = nextSlot(timetable, slot.time))
      found.push(new Date(slot.time).toISOString());
    expect([pattern, zone, found]).toEqual([pattern, zone, expected]);
    const last = lastSlots(timetable, from + 1, until, 10).map(({ time }) => new Date(time).toISOString());
    expect([pattern, zone, last]).toEqual([pattern, zone, expected.slice(-10)]);
  }
});

const timetable = (triggers: Timetable["triggers"], anchor = 0): Timetable => ({ triggers, anchor });
const every = (seconds: number) => ({ type: "interval", seconds }) as const;
const times = (slots: readonly { time: number }[]) => slots.map(({ time }) => time);

test("intervals count from their anchor in real time, and never run at it", async () => {
  const table = timetable([every(60)], 1000);
  expect(times(await nextSlots(table, 1000, 3))).toEqual([61_000, 121_000, 181_000]);
  expect(nextSlot(table, 60_999)?.time).toBe(61_000);
  expect(nextSlot(table, 61_000)?.time).toBe(121_000);
  expect(nextSlot(table, -5_000_000)?.time).toBe(61_000);
  expect(times(lastSlots(table, 0, 121_000, 10))).toEqual([61_000, 121_000]);
  expect(times(lastSlots(table, 0, 60_999, 10))).toEqual([]);
});

test("triggers that plan the same time start one run, and those without times none", async () => {
  const table = timetable([every(60), every(90), { type: "event", types: ["turn."] }]);
  expect(times(await nextSlots(table, 0, 4))).toEqual([60_000, 90_000, 120_000, 180_000]);
  expect(nextSlot(timetable([{ type: "webhook", scheme: "none" }]), 0)).toBeNull();
  expect(await nextSlots(timetable([]), 0, 5)).toEqual([]);
});

const HOURLY = timetable([every(3600)]);
const AT_ONE = { time: HOUR, cause: "interval" } as const;

test.each(["none", "one", "all"] as const)("a planned time runs up to a minute late, and is missed afterwards (%s)", (policy) => {
  const late = dueRuns(AT_ONE, HOURLY, policy, HOUR + MINUTE);
  expect(late).toEqual({ run: [AT_ONE], missed: null, next: { time: 2 * HOUR, cause: "interval" } });
  const missed = dueRuns(AT_ONE, HOURLY, policy, HOUR + MINUTE + 1);
  expect([missed.run.length, missed.missed?.time, missed.next?.time]).toEqual([
    policy === "none" ? 0 : 1,
    policy === "none" ? HOUR : undefined,
    2 * HOUR,
  ]);
});

test("after a long time, the newest missed run or the newest ten are made up for, the oldest first", () => {
  const now = 24 * HOUR + 30 * MINUTE;
  expect(times(dueRuns(AT_ONE, HOURLY, "one", now).run)).toEqual([24 * HOUR]);
  expect(times(dueRuns(AT_ONE, HOURLY, "all", now).run)).toEqual(Array.from({ length: 10 }, (_, index) => (15 + index) * HOUR));
  expect(dueRuns(AT_ONE, HOURLY, "none", now)).toMatchObject({ run: [], missed: { time: 24 * HOUR }, next: { time: 25 * HOUR } });
  const eleven = timetable([every(3600)], 13 * HOUR);
  expect(times(dueRuns({ time: 14 * HOUR, cause: "interval" }, eleven, "all", now).run)[0]).toBe(15 * HOUR);
  expect(times(dueRuns({ time: 16 * HOUR, cause: "interval" }, eleven, "all", now).run)).toHaveLength(9);
});

test("a time that is a few seconds old when the gateway starts is no missed one", () => {
  const table = timetable([every(30)]);
  const due = dueRuns({ time: 30_000, cause: "interval" }, table, "one", HOUR);
  expect(times(due.run)).toEqual([HOUR - 90_000]);
  expect(due.next?.time).toBe(HOUR - 60_000);
});

test.each([
  ["61 9 * * *", /minute/],
  ["* * * * * *", /five fields/],
  ["every day", /five fields/],
  ["0 9 * * FOO", /illegal/],
  ["*/0 3 * * *", /stepping/],
])("%s is no pattern", (pattern, message) => {
  expect(() => cronSchedule(pattern, "UTC")).toThrow(message);
});

test("nicknames and names of days stand for patterns", () => {
  const after = Date.parse("2026-03-12T09:20:00Z");
  expect(new Date(cronSchedule("@daily", "Europe/Vienna").next(after) ?? 0).toISOString()).toBe("2026-03-12T23:00:00.000Z");
  expect(new Date(cronSchedule("0 9 * * SUN", "UTC").next(after) ?? 0).toISOString()).toBe("2026-03-15T09:00:00.000Z");
  expect(cronSchedule("0 9 31 2 *", "UTC").next(after)).toBeNull();
});

test("only names of the database are time zones", () => {
  expect(["UTC", "Europe/Vienna", "+02:00", "Mars/Base", ""].map(isTimeZone)).toEqual([true, true, false, false, false]);
});
