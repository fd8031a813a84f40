import { setTimeout as delay } from "node:timers/promises";
import { rest } from "../../testing/rest.ts";
import type { ChaosNode } from "../cluster/chaos-node.ts";
import type { FaultContext } from "./context.ts";

/** Exit code after a graceful shutdown. */
const GRACEFUL_EXIT_CODE = 0;

/** Maximum remaining space in bytes: enough for a few commits after a log restart. One of them may be cut off in the middle. */
const MAX_FREE_BYTES = 30_000;
/** Number of checks, and the pause between them in ms. Other faults may have stopped the cluster, so that nothing is written. */
const FULL_DISK_CHECKS = 800;
const FULL_DISK_PAUSE_MS = 25;

/** From hardly noticeable to longer than an election, in ms. */
const DISK_DELAYS_MS = [20, 200, 1_000];

/** Kills processes and restarts them after a while. @returns false if nothing was done */
export async function kill(context: FaultContext, nodes: readonly ChaosNode[]): Promise<boolean> {
  return await context.useExclusively(nodes, async () => {
    await Promise.all(nodes.map((node) => node.end("SIGKILL")));
    await context.waitDuration();
    await Promise.all(nodes.map((node) => context.restart(node)));
  });
}

/** Suspends processes for a while. Their connections stay open. */
export async function stop(context: FaultContext, nodes: readonly ChaosNode[]): Promise<boolean> {
  return await context.useExclusively(nodes, async () => {
    for (const node of nodes) node.suspend();
    await context.waitDuration();
    for (const node of nodes) node.resume();
  });
}

/** Shuts down a node gracefully and restarts it. */
export async function terminate(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    const code = await node.end("SIGTERM");
    if (code !== GRACEFUL_EXIT_CODE) context.problems.push(`${node.name} exited with ${code} after SIGTERM.`);
    await context.waitDuration();
    await context.restart(node);
  });
}

/** Simulates a full disk. The node must report it and stop serving. After a restart with free space it must work again. */
export async function fillDisk(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    node.limitFiles(1 + context.random.below(MAX_FREE_BYTES));
    if (!(await reportsFailure(node)))
      context.problems.push(`The disk of ${node.name} was full, but the node did not report STORAGE_FAILED.`);
    await context.waitDuration();
    await node.end("SIGKILL");
    await context.restart(node);
  });
}

/** Slows down the disk of a node. Clients must not notice it as long as the disks of the others are fast. */
export async function slowDisk(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    node.delayCommits(context.random.pick(DISK_DELAYS_MS));
    await context.waitDuration();
    node.delayCommits(0);
  });
}

async function reportsFailure(node: ChaosNode): Promise<boolean> {
  for (let attempt = 0; attempt < FULL_DISK_CHECKS; attempt += 1) {
    const answer = await rest(node.address, "GET", "/api/v1/kv/chaos/any").catch(() => null);
    if ((answer?.body as { error?: { code: string } } | undefined)?.error?.code === "STORAGE_FAILED") return true;
    if (!node.isUp) return false;
    await delay(FULL_DISK_PAUSE_MS);
  }
  return false;
}
