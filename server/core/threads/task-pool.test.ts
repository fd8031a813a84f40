import { expect, onTestFinished, test } from "vitest";
import { FairQueue } from "./fair-queue.ts";
import { type TaskLimits, TaskPool } from "./task-pool.ts";
import type { SampleTasks } from "./testing/sample.worker.ts";

const ENDLESS = `${"a".repeat(60)}!`;

function openPool(limits: Partial<TaskLimits>, file = "./testing/sample.worker.ts"): TaskPool<SampleTasks> {
  const pool = new TaskPool<SampleTasks>(new URL(file, import.meta.url), { timeMs: 600_000, heapMib: 32, ...limits });
  onTestFinished(() => pool.close());
  return pool;
}

test("a task fails at its deadline, the next one runs, and the idle thread ends", async () => {
  const pool = openPool({ timeMs: 50, idleMs: 1 });
  expect(pool.threadCount).toBe(0);
  const outcomes = await Promise.allSettled([pool.run("a", "match", ENDLESS), pool.run("a", "match", "a")]);
  expect(outcomes).toMatchObject([{ reason: { limit: "time" } }, { value: true }]);
  await expect.poll(() => pool.threadCount).toBe(0);
});

test("a tenant with a slow task and a full queue does not delay another", async () => {
  const pool = openPool({ tasksPerTenant: 2 });
  const slow = Promise.allSettled([pool.run("a", "match", ENDLESS), pool.run("a", "match", ENDLESS)]);
  await expect(pool.run("a", "match", "a")).rejects.toMatchObject({ code: "RATE_LIMITED" });
  await expect(pool.run("b", "reject", "/x")).rejects.toMatchObject({ code: "INVALID_MESSAGE", data: { details: [{ path: "/x" }] } });
  await expect(pool.run("b", "allocate", null)).rejects.toMatchObject({ limit: "memory" });
  await pool.close();
  expect(await slow).toMatchObject([{ status: "rejected" }, { status: "rejected" }]);
});

test("a module that does not load fails the task", async () => {
  await expect(openPool({}, "./missing.ts").run("a", "match", "a")).rejects.toThrow("missing.ts");
});

test("tenants take turns", async () => {
  const queue = new FairQueue(1, 10);
  const order: string[] = [];
  await Promise.all([..."aaabbc"].map((tenantId) => queue.run(tenantId, async () => order.push(tenantId))));
  expect(order.join("")).toBe("abcaba");
});
