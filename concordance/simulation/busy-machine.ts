import type { Cluster } from "./cluster.ts";
import type { Host } from "./host.ts";
import { Violation } from "./invariants.ts";
import type { Random } from "./random.ts";

/** Time in which the nodes may learn how busy the machine is, and time in which the leader then stays, in ms. */
const LEARNING_MS = 10_000;
const STEADY_MS = 4000;
/** Number of elections in the steady time. A node may still learn. With fixed timeouts there are five or more. */
const MAX_ELECTIONS = 3;
/** Time for which a process waits for the CPU, and for which it then runs, in ms. Waits are longer than election timeouts. */
const WAIT_MS = [20, 300] as const;
const RUN_MS = [5, 60] as const;

/** Checks that elections become rare although disks are slow, and processes wait for the CPU again and again. */
export function checkBusyMachine(cluster: Cluster, random: Random): void {
  const { timeline } = cluster.around;
  const end = timeline.now + LEARNING_MS + STEADY_MS;
  for (const host of cluster.hosts) {
    host.disk.slowUntil = end;
    waitRepeatedly(host, cluster, random, end);
  }
  timeline.runUntil(end - STEADY_MS);
  const before = highestTerm(cluster);
  timeline.runUntil(end);
  const terms = highestTerm(cluster) - before;
  if (terms > MAX_ELECTIONS) throw new Violation("a leader stays on a busy machine", `there were ${terms} elections in ${STEADY_MS} ms`);
}

function waitRepeatedly(host: Host, cluster: Cluster, random: Random, end: number): void {
  const { timeline } = cluster.around;
  timeline.after(random.between(...RUN_MS), () => {
    if (timeline.now >= end) return;
    host.pausedUntil = timeline.now + random.between(...WAIT_MS);
    timeline.after(host.pausedUntil - timeline.now, () => waitRepeatedly(host, cluster, random, end));
  });
}

function highestTerm(cluster: Cluster): number {
  return Math.max(...cluster.hosts.map(({ raft }) => raft?.term ?? 0));
}
