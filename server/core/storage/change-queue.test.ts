import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test } from "vitest";
import { ChangeQueue } from "./change-queue.ts";

test("changes that arrive during a commit share the next one, also if it fails, unless they are flushed", async () => {
  const batches: { size: number; end: PromiseWithResolvers<void> }[] = [];
  const queue = new ChangeQueue(
    async (changes) => {
      const end = Promise.withResolvers<void>();
      batches.push({ size: changes.length, end });
      await end.promise;
      return changes.map(() => []);
    },
    () => undefined,
  );
  const outcomes: Promise<string>[] = [];
  const add = async () => {
    outcomes.push(queue.add({ database: { kind: "platform" }, statements: [] }).then(() => "committed", String));
    await nextTick();
  };
  const sizes = () => batches.map(({ size }) => size);
  for (let count = 0; count < 4; count++) await add();
  expect(sizes()).toEqual([1]);
  batches[0]?.end.reject("failed");
  await expect.poll(sizes).toEqual([1, 3]);
  await add();
  queue.flush();
  expect(sizes()).toEqual([1, 3, 1]);
  for (const { end } of batches) end.resolve();
  expect(await Promise.all(outcomes)).toEqual(["failed", "committed", "committed", "committed", "committed"]);
});
