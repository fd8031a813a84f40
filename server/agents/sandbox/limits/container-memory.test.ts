import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { GATEWAY_LEAF } from "./cgroup-subtree.ts";
import { freeMemory } from "./container-memory.ts";
import { exceededShare } from "./exceeded-limit.ts";
import { limitWatcher } from "./limit-watcher.ts";
import { UsageCheck } from "./usage-check.ts";
import type { WatchedSandbox } from "./watched-sandbox.ts";

const MIB = 2 ** 20;

test("free memory is that of the container or the delegated subtree, without a reserve, and the page cache does not count", async () => {
  const folder = await temporaryFolder();
  const write = (name: string, content: string) => writeFileSync(join(folder, name), content);
  write("memory.stat", "anon 500\nfile 900\nkernel 50\nshmem 100\nslab_reclaimable 30\n");
  const withoutFile = freeMemory(folder);
  write("memory.max", "max\n");
  expect([withoutFile, freeMemory(folder)]).toEqual([Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]);
  write("memory.max", "1600\n");
  write("cgroup.subtree_control", "memory pids\n");
  expect([freeMemory(folder), freeMemory(join(folder, GATEWAY_LEAF))]).toEqual([880, 880]);
});

/**
 * Lets sandboxes with a limit of 4 GiB grow in a container that has 7 GiB for them. Returns the first stop of each, and the peak of their sum.
 *
 * @param speeds MiB by which each one grows in a round
 * @param targets MiB at which each one stays
 */
async function grow(speeds: number[], targets: number[]) {
  vi.useFakeTimers({ toFake: ["performance"] });
  const used = speeds.map(() => 0);
  const stops = speeds.map((): string | null => null);
  const running: Promise<void>[] = [];
  const total = () => used.reduce((sum, bytes) => sum + bytes, 0);
  const checks = speeds.map((_, index) => {
    const sandbox = {
      limits: { memory: 4096 * MIB, processes: 100 },
      tree: async () => [{ pid: 1, threads: 1 }],
      run: (check: Promise<void>) => running.push(check),
      offender: () => ({ name: "build", pids: [1], use: used[index] }),
      stop: async (_limit: string, _offender: unknown, share?: number) => {
        stops[index] = share === undefined ? "limit" : "share";
        used[index] = 0;
      },
    };
    const meter = { measure: async () => ({ total: used[index] ?? 0, files: 0, byProcess: new Map() }) };
    return new UsageCheck(sandbox as unknown as WatchedSandbox, meter, () => 7168 * MIB - total());
  });
  let [allocated, peak] = [0, 0];
  for (let round = 0; round < 200; round++) {
    for (const [index, bytes] of used.entries()) {
      const added = stops[index] === null && bytes < (targets[index] ?? 0) * MIB ? (speeds[index] ?? 0) * MIB : 0;
      used[index] = bytes + added;
      allocated += added;
    }
    peak = Math.max(peak, total() / MIB);
    for (const check of checks) if (check.poll({ started: 0, allocated })) await running.pop();
  }
  return { stops, peak };
}

test.each([
  ["two builds that do not fit lose the larger one", [50, 40, 50], [4000, 3800, 300], ["share", null, null]],
  ["a resting sandbox is stopped if it is the largest", [100, 25, 25], [3900, 2000, 2000], ["share", null, null]],
  ["sandboxes that fit are left alone", [50, 50, 50], [4000, 2000, 500], [null, null, null]],
  ["the own limit applies while there is room", [50], [5000], ["limit"]],
  ["small sandboxes are never stopped", Array(14).fill(32), Array(14).fill(512), Array(14).fill(null)],
])("%s", async (_, speeds, targets, expected) => {
  const { stops, peak } = await grow(speeds, targets);
  expect(stops).toEqual(expected);
  expect(peak).toBeLessThanOrEqual(7168);
});

test("the watcher of a resting sandbox hurries while others use up the container", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const hurry = vi.spyOn(limitWatcher, "hurry");
  let [running, free] = [Promise.resolve(), 3000 * MIB];
  const sandbox = {
    limits: { memory: 4096 * MIB, processes: 100 },
    tree: async () => [],
    run: (check: Promise<void>) => {
      running = check;
    },
  };
  const meter = { measure: async () => ({ total: 3000 * MIB, files: 0, byProcess: new Map() }) };
  const check = new UsageCheck(sandbox as unknown as WatchedSandbox, meter, () => free);
  const hurries: number[] = [];
  for (const [round, taken] of [0, 0, 2000].entries()) {
    hurry.mockClear();
    free -= taken * MIB;
    expect(check.poll({ started: 0, allocated: (round + 1) * 2000 * MIB })).toBe(true);
    await running;
    hurries.push(hurry.mock.calls.length);
  }
  expect(hurries).toEqual([1, 0, 1]);
});

test("the event for an exceeded share does not blame the limit of the session", () => {
  expect(exceededShare(3584 * MIB + 1, { killed: "program", program: "cc" })).toMatchObject({
    limit: 3584 * MIB,
    setting: "MAX_RUNNING_AGENTS",
    message: expect.stringContaining('its share of 3.5 GiB. The program "cc" was killed.'),
  });
});
