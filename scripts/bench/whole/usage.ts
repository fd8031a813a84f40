import { setTimeout as sleep } from "node:timers/promises";
import { bytesIn, listProc, numberAfter, readProc } from "../../../server/agents/process/process-table.ts";
import { readTree, type TreeProcess } from "../../../server/agents/sandbox/limits/process-tree.ts";
import { TICK_US, totalTimeOf } from "../cpu-time.ts";
import { size } from "./settings.ts";

/** A server is idle once it uses less than `IDLE_SHARE` of a core for this time. Longer than the interval of syncs. */
const IDLE_MS = size(1200, 20);
const IDLE_SHARE = 0.03;
const MAX_SETTLE_MS = size(8000, 20);
/** Interval at which `settle` reads the usage. */
const SETTLE_POLL_MS = size(100, 20);
/** Interval at which `cpuTimeWithSandboxes` reads the processes. */
const POLL_MS = 20;

/** Options of `settle` for loads that hardly depend on syncs. Longer than the pause after which the write-ahead log is applied. */
export const BRIEFLY = { idleMs: size(700, 20) };

/** Resources of a server and its descendants, without the agents. Counters are totals since the start. */
export interface Usage {
  /** Time of the reading, as of `performance.now()`. */
  at: number;
  /** CPU time in steps of 10 ms, including threads and processes that have exited. */
  cpuMs: number;
  /** Exact CPU times of the running threads, by their folders below `/proc`. */
  threads: Map<string, number>;
  residentMiB: number;
  openFiles: number;
  /** System calls of the main threads that write to sockets, pipes or files. */
  writes: number;
}

/** Predicate for the processes that do not count, nor do their descendants. */
type AgentFilter = (process: TreeProcess) => boolean;

/** Resources used between two readings. */
export interface Cost {
  seconds: number;
  cpuMs: number;
  writes: number;
}

/** Reads the usage of a server. Only on Linux. @param isAgent by default, it recognizes `shell-agent.sh` */
export async function usageOf(root: number, isAgent?: AgentFilter): Promise<Usage> {
  const pids = (await processesOf(root, isAgent)).map(({ pid }) => pid);
  const threads = pids.flatMap((pid) => listProc(`${pid}/task`).map((thread) => `${pid}/task/${thread}`));
  return {
    at: performance.now(),
    cpuMs: sum(pids, totalTimeOf),
    threads: new Map(threads.map((thread) => [thread, Number(readProc(`${thread}/schedstat`).split(" ")[0]) / 1e6])),
    residentMiB: sum(pids, (pid) => bytesIn(readProc(`${pid}/status`), "VmRSS")) / 2 ** 20,
    openFiles: sum(pids, (pid) => listProc(`${pid}/fd`).length),
    writes: sum(pids, (pid) => numberAfter(readProc(`${pid}/task/${pid}/io`), "syscw:") ?? 0),
  };
}

/** Returns the difference of two readings. Pure. */
export function costBetween(before: Usage, after: Usage): Cost {
  const growth = sum([...after.threads], ([thread, cpuMs]) => Math.max(0, cpuMs - (before.threads.get(thread) ?? 0)));
  return {
    seconds: (after.at - before.at) / 1000,
    // The exact counters miss threads that have exited. The total has them, but its user and system time may each be a step too high.
    cpuMs: Math.max(growth, after.cpuMs - before.cpuMs - (2 * TICK_US) / 1000),
    writes: after.writes - before.writes,
  };
}

/** Waits until the background work of a server has ended, and returns its usage. */
export async function settle(pid: number, { idleMs = IDLE_MS, maxMs = MAX_SETTLE_MS } = {}): Promise<Usage> {
  const deadline = performance.now() + maxMs;
  for (const readings = [await usageOf(pid)]; ;) {
    await sleep(SETTLE_POLL_MS);
    const after = await usageOf(pid);
    const before = readings.findLast(({ at }) => after.at - at >= idleMs);
    if ((before !== undefined && costBetween(before, after).cpuMs < idleMs * IDLE_SHARE) || after.at > deadline) return after;
    readings.push(after);
  }
}

/** Returns the cost of a load on an idle server, including the background work that it causes. */
export async function costOf(pid: number, load: () => Promise<unknown>, patience?: { idleMs: number }): Promise<Cost> {
  const before = await usageOf(pid);
  await load();
  return costBetween(before, await settle(pid, patience));
}

/**
 * Returns the CPU time in ms that a gateway uses while a load runs, including that of sandboxes which close meanwhile. Linux adds the time
 * of those to no parent, so they count as they were last read.
 */
export async function cpuTimeWithSandboxes(root: number, load: () => Promise<unknown>): Promise<number> {
  const sandboxes = new Map<number, number>();
  const read = async () => {
    const sandboxOf = new Map<number, number>();
    const groups = Map.groupBy(await processesOf(root), ({ pid, parent, name }) => {
      const sandbox = sandboxOf.get(parent) ?? (name === "bwrap" ? pid : undefined);
      if (sandbox !== undefined) sandboxOf.set(pid, sandbox);
      return sandbox;
    });
    const timeOf = (sandbox?: number) => sum(groups.get(sandbox) ?? [], ({ pid }) => totalTimeOf(pid));
    for (const sandbox of new Set(sandboxOf.values())) sandboxes.set(sandbox, Math.max(sandboxes.get(sandbox) ?? 0, timeOf(sandbox)));
    return timeOf() + sum([...sandboxes.values()], (time) => time);
  };
  const before = await read();
  const isDone = load().then(() => true);
  while (!(await Promise.race([isDone, sleep(POLL_MS, false)]))) await read();
  return (await read()) - before;
}

/** Returns a server and its descendants without the agents, parents first. */
async function processesOf(root: number, isAgent: AgentFilter = ({ name }) => name === "bash"): Promise<TreeProcess[]> {
  const tree = await readTree(root, Number.POSITIVE_INFINITY);
  const agents = new Set<number>();
  for (const each of tree) if (agents.has(each.parent) || isAgent(each)) agents.add(each.pid);
  const processes = tree.filter(({ pid }) => !agents.has(pid));
  if (processes.length === 0) throw new Error("The server has exited, or this system has no /proc.");
  return processes;
}

function sum<T>(items: readonly T[], amountOf: (item: T) => number): number {
  return items.reduce((total, item) => total + amountOf(item), 0);
}
