import { lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { bytesIn, listProc, numberAfter, readProc } from "../../../server/agents/process/process-table.ts";
import { readTree } from "../../../server/agents/sandbox/limits/process-tree.ts";
import { cpuTime, cpuTimeOfChildren, TICK_US } from "../cpu-time.ts";
import { size } from "./settings.ts";

/** A server is idle once it uses less than `IDLE_SHARE` of a core for this time. Longer than the interval of syncs. */
const IDLE_MS = size(1200, 20);
const IDLE_SHARE = 0.03;
const MAX_SETTLE_MS = size(8000, 20);

/** Resources of a server and its descendants, without the agents. Counters are totals since the start. */
export interface Usage {
  /** Time of the reading, as of `performance.now()`. */
  at: number;
  /** CPU time in steps of 10 ms, including threads and processes that have exited. */
  cpuMs: number;
  /** Exact counters of the running threads, by their folders below `/proc`. */
  threads: Map<string, { cpuMs: number; wakeUps: number }>;
  residentMiB: number;
  openFiles: number;
  /** Written to files, pipes and sockets. */
  writtenKiB: number;
}

/** Resources used between two readings. */
export interface Cost {
  seconds: number;
  cpuMs: number;
  wakeUps: number;
  writtenKiB: number;
}

/** Reads the usage of a server. Only on Linux. */
export async function usageOf(root: number): Promise<Usage> {
  const pids = (await readTree(root, Number.POSITIVE_INFINITY)).filter(({ name }) => name !== "bash").map(({ pid }) => pid);
  if (pids.length === 0) throw new Error("The server has exited, or this system has no /proc.");
  const threads = pids.flatMap((pid) => listProc(`${pid}/task`).map((thread) => `${pid}/task/${thread}`));
  // A process may exit while it is read.
  const times = await Promise.all(pids.flatMap((pid) => [cpuTime([pid]), cpuTimeOfChildren(pid)]).map((time) => time.catch(() => 0)));
  const countersOf = (thread: string) => ({
    cpuMs: Number(readProc(`${thread}/schedstat`).split(" ")[0]) / 1e6,
    wakeUps: numberAfter(readProc(`${thread}/status`), "voluntary_ctxt_switches:") ?? 0,
  });
  return {
    at: performance.now(),
    cpuMs: sum(times, (time) => time / 1000),
    threads: new Map(threads.map((thread) => [thread, countersOf(thread)])),
    residentMiB: sum(pids, (pid) => bytesIn(readProc(`${pid}/status`), "VmRSS")) / 2 ** 20,
    openFiles: sum(pids, (pid) => listProc(`${pid}/fd`).length),
    writtenKiB: sum(pids, (pid) => numberAfter(readProc(`${pid}/io`), "wchar:") ?? 0) / 1024,
  };
}

/** Returns the difference of two readings. Pure. */
export function costBetween(before: Usage, after: Usage): Cost {
  const growth = (counter: "cpuMs" | "wakeUps") =>
    sum([...after.threads], ([thread, counters]) => Math.max(0, counters[counter] - (before.threads.get(thread)?.[counter] ?? 0)));
  return {
    seconds: (after.at - before.at) / 1000,
    // The exact counters miss threads that have exited. The total has them, but its user and system time may each be a step too high.
    cpuMs: Math.max(growth("cpuMs"), after.cpuMs - before.cpuMs - (2 * TICK_US) / 1000),
    wakeUps: growth("wakeUps"),
    writtenKiB: after.writtenKiB - before.writtenKiB,
  };
}

/** Waits until the background work of a server has ended, and returns its usage. */
export async function settle(pid: number, maxMs = MAX_SETTLE_MS): Promise<Usage> {
  const deadline = performance.now() + maxMs;
  for (let before = await usageOf(pid); ; ) {
    await sleep(IDLE_MS);
    const after = await usageOf(pid);
    if (costBetween(before, after).cpuMs < IDLE_MS * IDLE_SHARE || after.at > deadline) return after;
    before = after;
  }
}

/** Returns the cost of a load on an idle server, including the background work that it causes. */
export async function costOf(pid: number, load: () => Promise<unknown>): Promise<Cost> {
  const before = await usageOf(pid);
  await load();
  return costBetween(before, await settle(pid));
}

/** Returns the disk space that folders and their contents occupy. */
export function diskKiB(...folders: string[]): number {
  const contentsOf = (folder: string) => readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name));
  return sum([...folders, ...folders.flatMap(contentsOf)], (path) => lstatSync(path).blocks / 2);
}

function sum<T>(items: readonly T[], amountOf: (item: T) => number): number {
  return items.reduce((total, item) => total + amountOf(item), 0);
}
