import { expect, test } from "vitest";
import { DirectWrites, NoticePacing } from "./pacing.ts";

test("notices become rare while commits keep coming, and are prompt again after a pause", () => {
  const pacing = new NoticePacing();
  expect([0, 100, 200, 300, 500, 800, 2000].map((now) => pacing.nextDelay(now))).toEqual([20, 40, 80, 160, 250, 250, 20]);
});

test("large batches, and for some time all after slow writes, use the thread pool", () => {
  const writes = new DirectWrites();
  writes.record(0, 0.1);
  expect([writes.permits(100, 1), writes.permits(1_000_000, 1)]).toEqual([true, false]);
  writes.record(10, 20);
  writes.record(20, 40);
  expect([writes.permits(100, 1000), writes.permits(100, 1010)]).toEqual([false, true]);
});

test("an interrupted write each second keeps writes direct, and a slow disk gets 1 % of the time", () => {
  const directWrites = (intervalMs: number) => {
    const writes = new DirectWrites();
    let count = 0;
    for (let now = 0; now < 100_000; now += intervalMs) {
      if (!writes.permits(100, now)) continue;
      writes.record(now, now + 5);
      count++;
    }
    return { count, isDirect: writes.permits(100, 100_000 - intervalMs + 5) };
  };
  expect(directWrites(1000)).toEqual({ count: 100, isDirect: true });
  expect(directWrites(10)).toEqual({ count: 204, isDirect: false });
});
