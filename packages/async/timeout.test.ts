import { setImmediate as read } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { startTimeout, untilAborted, waitAtMost, withTimeout } from "./timeout.ts";

const TIME = 10_000;
const clock = { now: 0 };
const given = () => {
  const overdue = vi.fn();
  return { overdue, stop: startTimeout(TIME, overdue, () => clock.now) };
};

/** Advances the time in which the process runs. */
function pass(ms: number): void {
  for (let passed = 0; passed < ms; passed++) {
    clock.now++;
    vi.advanceTimersByTime(1);
  }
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

test("the time for which the process was suspended does not count", async () => {
  const { overdue } = given();
  pass(TIME / 2);
  clock.now += 80_000;
  pass(TIME / 2);
  await read();
  expect(overdue).not.toHaveBeenCalled();
  pass(TIME / 10);
  await read();
  expect(overdue).toHaveBeenCalledOnce();
});

test("waiting ends with the work or with the timeout, and leaves no timer", async () => {
  const late = () => new Error("late");
  expect(await Promise.all([withTimeout(Promise.resolve(1), TIME, late), waitAtMost(Promise.resolve(2), TIME)])).toEqual([1, 2]);
  expect(vi.getTimerCount()).toBe(0);
  const never = new Promise(() => undefined);
  const waiting = Promise.allSettled([withTimeout(never, TIME, late), waitAtMost(never, TIME)]);
  pass(TIME);
  expect(await waiting).toMatchObject([{ reason: { message: "late" } }, { status: "fulfilled", value: undefined }]);
});

test("untilAborted rejects whether the signal is aborted before or while it waits", async () => {
  const never = new Promise(() => undefined);
  const controller = new AbortController();
  const waiting = untilAborted(never, controller.signal);
  controller.abort("reason");
  await expect(waiting).rejects.toBe("reason");
  await expect(untilAborted(never, controller.signal, () => "other")).rejects.toBe("other");
});
