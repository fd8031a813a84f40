import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { HostedProcesses } from "../../../generated/gateway/types.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { ProcessReaper } from "./process-reaper.ts";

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
