import { setImmediate as read } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SilenceWatch } from "./silence-watch.ts";

const SILENCE = 10_000;
const STEP = 1000;
let now = 0;

function watch() {
  const onSilent = vi.fn();
  const silence = new SilenceWatch({ silenceMs: SILENCE, isWaiting: () => false, onSilent });
  return { silence, onSilent };
}

/** Advances the time, and lets the event loop read input in between. */
async function pass(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= STEP) {
    const step = Math.min(left, STEP);
    now += step;
    vi.advanceTimersByTime(step);
    await read();
  }
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  vi.spyOn(performance, "now").mockImplementation(() => now);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test("an agent without activity for the whole time is reported as silent", async () => {
  const { silence, onSilent } = watch();
  await pass(SILENCE - 1);
  silence.reset();
  await pass(SILENCE - 1);
  expect(onSilent).not.toHaveBeenCalled();
  await pass(1);
  expect(onSilent).toHaveBeenCalledOnce();
});

test("output that arrived while the gateway was suspended counts as activity", async () => {
  const [speaking, silent] = [watch(), watch()];
  now += 80_000;
  await pass(2 * STEP);
  speaking.silence.reset();
  await pass(SILENCE - STEP);
  expect(silent.onSilent).toHaveBeenCalledOnce();
  expect(speaking.onSilent).not.toHaveBeenCalled();
});
