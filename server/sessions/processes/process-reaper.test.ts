import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { HostedProcesses } from "../../../generated/gateway/types.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import type { Member } from "../../core/request/membership.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { sessionNotFound } from "../errors.ts";
import { ProcessReaper } from "./process-reaper.ts";
import { processesModule } from "./processes-module.ts";

test("the reaper has a timer only while there are processes, and the idle time of later ones begins again", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const processes: HostedProcesses[] = [];
  const hosts = { processes, processesOf: () => undefined, endProcesses: async () => void processes.pop() };
  const reaper = new ProcessReaper({ hosts, isInUse: async () => false, isPermitted: async () => true, now: Date.now, logger: testLog() });
  reaper.start();
  for (const _round of [1, 2]) {
    expect(vi.getTimerCount()).toBe(0);
    processes.push({ type: "processes", sessionId: "s", tenantId: "t", entry: "", items: [] });
    reaper.schedule();
    reaper.schedule();
    await vi.advanceTimersByTimeAsync(10_000);
    expect([processes.length, vi.getTimerCount()]).toEqual([1, 1]);
    vi.setSystemTime(Date.now() + LIMITS.processIdle);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(processes).toEqual([]);
  }
});

test.each([
  ["a job runs", async () => true, false],
  ["the host cannot answer", () => Promise.reject(new Error("No answer.")), false],
  ["they print", async () => false, true],
])("terminals without a viewer stay while %s, and close a whole idle time later", async (_case, hasJob, prints) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [call, endProcesses] = [vi.fn(hasJob), vi.fn()];
  const hosts = { processes: [{ sessionId: "s", items: [] }], processesOf: () => ({ call }), endProcesses };
  const reaper = new ProcessReaper(stub({ hosts, isInUse: async () => false, now: Date.now, logger: testLog() }));
  reaper.start();
  for (let round = 0; round < 5; round++) {
    await vi.advanceTimersByTimeAsync(LIMITS.processIdle / 2);
    if (prints) reaper.touch("s");
  }
  call.mockResolvedValue(false);
  reaper.touch("s");
  await vi.advanceTimersByTimeAsync(LIMITS.processIdle - 1);
  expect(endProcesses).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(endProcesses).toHaveBeenCalledWith("s");
});

test.each([
  ["nothing changes", {}, []],
  ["their tenant is suspended", { isActive: false }, ["of ada", "of bob"]],
  ["they are removed", { bob: null }, ["of bob"]],
  ["they lose session:write", { bob: memberWithout("session:write") }, ["of bob"]],
  ["the session becomes private", { readers: ["ada"] }, ["of bob"]],
])("the terminals that end for a member when %s", async (_change, change, expected) => {
  vi.useFakeTimers();
  const state = { isActive: true, bob: memberWithout() as Member | null, readers: ["ada", "bob"] };
  const removed = new Set<string>();
  const items = ["ada", "bob"].map((createdBy) => ({ id: `of ${createdBy}`, createdBy }));
  const hosts = {
    processes: [{ tenantId: "acme", sessionId: "s", items }],
    processesOf: () => ({ call: async (_sessionId: string, _method: string, id: string) => removed.add(id) }),
  };
  const records = {
    findFor: async ({ userId }: { userId: string }) => (state.readers.includes(userId) ? {} : Promise.reject(sessionNotFound("s"))),
  };
  const terminals = processesModule(
    stub({ config: {}, gate: { isActive: () => state.isActive }, now: Date.now, logger: testLog() }),
    stub({
      parts: { hosts, records, directory: { keepWhile: () => undefined } },
      people: { members: { current: async (_tenantId: string, userId: string) => (userId === "bob" ? state.bob : memberWithout()) } },
      previews: { targets: { isInUse: () => true } },
    }),
  );
  await terminals.start();
  onTestFinished(() => terminals.stop());
  await vi.advanceTimersByTimeAsync(10_000);
  Object.assign(state, change);
  await vi.advanceTimersByTimeAsync(10_000);
  expect([...removed]).toEqual(expected);
});
