import { expect, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { releaseJob } from "./release-job.ts";

test("a task whose approver was removed is held instead of starting", async () => {
  const eventFor = async (member: object | null) => {
    const landing = { id: "id", sessionId: "own", phase: "await_tasks", options: {}, approval: { requester: { userId: "ada" } } };
    const store = { beforeQueue: async () => [landing], apply: vi.fn() };
    const parts = { store, now: Date.now, members: { current: async () => member }, storage: { query: async () => [] } };
    await releaseJob(stub(parts)).run({}, stub({ tenantId: "acme" }));
    return store.apply.mock.lastCall?.[1];
  };
  expect(await eventFor({})).toMatchObject({ type: "tasks_checked", obstacle: undefined });
  expect(await eventFor(null)).toMatchObject({ type: "held", reason: "blocked" });
});
