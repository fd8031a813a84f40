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
