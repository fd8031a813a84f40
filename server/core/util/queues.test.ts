import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { CoalescedTask, finishAll, SerialQueue } from "./queues.ts";

test("functions with the same key run one after the other, also after a failure; those with another key do not wait", async () => {
  const queue = new SerialQueue();
  const log: string[] = [];
  const task =
    (name: string, fails = false) =>
    async () => {
      log.push(`${name} begins`);
      await setImmediate();
      log.push(`${name} ends`);
      if (fails) throw new Error(name);
      return name;
    };
  const results = await Promise.allSettled([queue.run("a", task("1", true)), queue.run("a", task("2")), queue.run("b", task("3"))]);
  expect(results.map(({ status }) => status)).toEqual(["rejected", "fulfilled", "fulfilled"]);
  expect(log.slice(0, 2)).toEqual(["1 begins", "3 begins"]);
  expect(log.filter((entry) => !entry.startsWith("3"))).toEqual(["1 begins", "1 ends", "2 begins", "2 ends"]);
});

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

test("finishAll rejects only after the other work has ended", async () => {
  const log: string[] = [];
  const slow = setImmediate().then(() => log.push("ended"));
  await finishAll([Promise.reject(new Error("failed")), slow]).catch((error) => log.push(error.message));
  expect(log).toEqual(["ended", "failed"]);
});
