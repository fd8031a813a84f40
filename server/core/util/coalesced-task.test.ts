import { expect, test } from "vitest";
import { CoalescedTask } from "./coalesced-task.ts";

test("callers during a run share the next one, also if the run fails", async () => {
  let runs = 0;
  const task = new CoalescedTask(async () => {
    if (++runs === 1) throw new Error("first");
  });
  const results = Promise.allSettled([task.run(), task.run(), task.run()]);
  expect(runs).toBe(1);
  await task.settled();
  expect([runs, task.elapsedMs]).toEqual([2, 0]);
  expect((await results).map(({ status }) => status)).toEqual(["rejected", "fulfilled", "fulfilled"]);
});
