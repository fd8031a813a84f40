import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test } from "vitest";
import { sharedRead } from "./shared-read.ts";

test("concurrent callers share a read, but never one that began before their call", async () => {
  const slow = Promise.withResolvers<void>();
  let reads = 0;
  const read = sharedRead(() => slow.promise.then(() => ++reads));
  const early = [read(), read()];
  await nextTick();
  const late = [read(), read()];
  slow.resolve();
  expect(await Promise.all([...early, ...late])).toEqual([1, 1, 2, 2]);
});
