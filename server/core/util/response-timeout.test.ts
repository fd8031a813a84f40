import { setImmediate as read } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { startResponseTimeout } from "./response-timeout.ts";

const TIME = 10_000;
const clock = { now: 0 };
const given = () => {
  const overdue = vi.fn();
  return { overdue, stop: startResponseTimeout(TIME, overdue, () => clock.now) };
};

/** Advances the time, with the gateway suspended for a part of it. */
function pass(ms: number, standstill = 0): void {
  clock.now += ms + standstill;
  vi.advanceTimersByTime(ms);
}

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

test("input that arrives just before the timeout is read before onTimeout is called", async () => {
  const [late, lastMoment] = [given(), given()];
  pass(TIME - 1);
  await read();
  expect(late.overdue).not.toHaveBeenCalled();
  pass(1);
  lastMoment.stop();
  await read();
  expect(late.overdue).toHaveBeenCalledOnce();
  expect(lastMoment.overdue).not.toHaveBeenCalled();
});

test("the timeout restarts after the gateway was suspended", async () => {
  const { overdue } = given();
  pass(TIME, 80_000);
  await read();
  expect(overdue).not.toHaveBeenCalled();
  pass(TIME);
  await read();
  expect(overdue).toHaveBeenCalledOnce();
});
