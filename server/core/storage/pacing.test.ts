import { expect, test } from "vitest";
import { DirectWrites, NoticePacing } from "./pacing.ts";

test("notices become rare while commits keep coming, and are prompt again after a pause", () => {
  const pacing = new NoticePacing();
  expect([0, 100, 200, 300, 500, 800, 2000].map((now) => pacing.nextDelay(now))).toEqual([20, 40, 80, 160, 250, 250, 20]);
});

test("large batches, and for some time all after a slow write, use the thread pool", () => {
  const writes = new DirectWrites();
  writes.record(0, 0.1);
  expect([writes.permits(100, 1), writes.permits(1_000_000, 1)]).toEqual([true, false]);
  writes.record(10, 20);
  expect([writes.permits(100, 1000), writes.permits(100, 1010)]).toEqual([false, true]);
});
