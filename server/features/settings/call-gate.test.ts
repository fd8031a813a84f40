import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { CallGate } from "./call-gate.ts";

test("a pause begins after the calls in progress, and later calls continue even if its work fails", async () => {
  const order: string[] = [];
  const answer = Promise.withResolvers<void>();
  const set = (name: string) => {
    order.push(name);
    return answer.promise;
  };
  const gate = new CallGate();
  const { client } = gate.guard(() => ({ client: { set } }) as never)(() => undefined);
  const outcomes = Promise.allSettled([
    client.set("before", "k", 1),
    gate.whilePaused(async () => {
      order.push("work");
      throw new Error("The restart failed.");
    }),
    client.set("after", "k", 1),
  ]);
  await nextTurn();
  expect(order).toEqual(["before"]);
  answer.resolve();
  expect((await outcomes).map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
  expect(order).toEqual(["before", "work", "after"]);
});
