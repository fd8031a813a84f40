import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Expiry } from "./expiry.ts";

const DAY_MS = 86_400_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([1, 100, 1000 * 365])("a time in %i days is reached exactly, although a timer holds less than 25 days", (days) => {
  const run = vi.fn();
  new Expiry(Date.now).at(Date.now() + days * DAY_MS, run);
  vi.advanceTimersByTime(days * DAY_MS - 1);
  expect(run).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(run).toHaveBeenCalledOnce();
});

test.each([
  [1000, 0],
  [1001, 2000],
])("a timer that is %i ms late leaves %i ms to read a new token", (late, grace) => {
  let standstill = 0;
  const run = vi.fn();
  new Expiry(() => Date.now() + standstill).at(Date.now() + 10, run);
  standstill = late;
  vi.advanceTimersByTime(9 + grace);
  expect(run).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(run).toHaveBeenCalledOnce();
});

test("a new time replaces the previous one, and null cancels it", () => {
  const [expiry, run] = [new Expiry(Date.now), vi.fn()];
  expiry.at(Date.now() + 1, run);
  expect(expiry.time).toBe(Date.now() + 1);
  expiry.at(null, run);
  vi.runAllTimers();
  expect([expiry.time, run.mock.calls]).toEqual([null, []]);
});
