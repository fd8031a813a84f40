import { expect, onTestFinished, test, vi } from "vitest";
import { WorkingTime } from "./working-time.ts";

test("only the time in which a turn runs counts", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const time = new WorkingTime(2);
  const isOverAfter = (action: "run" | "pause", seconds: number) => {
    time[action]();
    vi.advanceTimersByTime(seconds * 1000);
    return time.signal.aborted;
  };
  expect([isOverAfter("run", 60), isOverAfter("pause", 600), isOverAfter("run", 59), isOverAfter("run", 1)]).toEqual([
    false,
    false,
    false,
    true,
  ]);
});
