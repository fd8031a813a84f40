import { expect, test } from "vitest";
import { PendingCalls } from "./pending-calls.ts";

test("results reach their calls in any order, once, and the end of the other side rejects the rest", async () => {
  const calls = new PendingCalls<string>();
  const ids = new Map<string, number>();
  const results = Promise.allSettled(["a", "b", "c"].map((name) => calls.call(name, (id) => ids.set(name, id))));
  for (const name of ["c", "a", "c"]) calls.take(ids.get(name) ?? 0)?.resolve(name);
  expect(calls.list()).toEqual([[ids.get("b"), "b"]]);
  calls.rejectAll((name) => new Error(name));
  expect(await results).toMatchObject([{ value: "a" }, { reason: { message: "b" } }, { value: "c" }]);
  expect(calls.size).toBe(0);
});

test("a call that cannot be sent rejects, and is not kept", async () => {
  const calls = new PendingCalls();
  await expect(calls.call(null, () => structuredClone(() => undefined))).rejects.toMatchObject({ name: "DataCloneError" });
  expect(calls.size).toBe(0);
});

test("a signal cancels only calls that are pending, and they still get their results", async () => {
  const calls = new PendingCalls<string>();
  const controller = new AbortController();
  const cancellation = { signal: controller.signal, send: (id: number) => (calls.take(id) ?? expect.fail()).resolve("cancelled") };
  await calls.call("ended", (id) => calls.take(id)?.resolve(null), cancellation);
  const pending = calls.call("pending", () => undefined, cancellation);
  controller.abort();
  expect([await pending, await calls.call("later", () => undefined, cancellation)]).toEqual(["cancelled", "cancelled"]);
});
