import { expect, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { insertSession } from "../../../sessions/session-store.ts";
import { recordOf } from "../../clones/testing/clone-records.ts";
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

test("a predecessor that lands and is archived during a check releases the next task", async () => {
  let reads = 0;
  const hasLanded = () => reads++ > 0;
  const rowOf = (archived: boolean) => {
    const { sql, params = [] } = insertSession(recordOf("first", { archived }));
    const [, names = ""] = /\((.+?)\)/.exec(sql) ?? [];
    return Object.fromEntries(names.split(", ").map((name, index) => [name, params[index]]));
  };
  const next = { sessionId: "next", phase: "await_tasks", awaited: ["first"], options: {}, approval: { requester: { userId: "ada" } } };
  const store = {
    beforeQueue: async () => [next],
    latest: async (_tenantId: string, id: string) => (id === "first" && hasLanded() ? { phase: "landed", commit: "commit" } : null),
    apply: vi.fn(),
  };
  const parts = { store, now: Date.now, members: { current: async () => ({}) }, storage: { query: async () => [rowOf(hasLanded())] } };
  await releaseJob(stub(parts)).run({}, stub({ tenantId: "acme" }));
  expect(store.apply.mock.lastCall?.[1]).toMatchObject({ awaited: [], obstacle: undefined });
});
