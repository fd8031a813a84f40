import { LIMITS } from "../../../generated/concordance/limits.ts";
import { rest } from "../../testing/rest.ts";
import type { ChaosNode } from "../cluster/chaos-node.ts";
import { between } from "../cluster/links.ts";
import { flood } from "../load/flood.ts";
import type { FaultContext } from "./context.ts";

const PAUSE_MS = 100;

/** Requests a leadership transfer. Ignores its failure. */
export async function transfer(context: FaultContext): Promise<boolean> {
  const to = context.random.pick(context.cluster.nodes);
  const body = context.random.chance(0.7) ? { nodeId: to.name } : {};
  const asked = context.random.pick(context.cluster.nodes);
  await rest(asked.address, "POST", "/api/v1/cluster/transfer", { body }).catch(() => undefined);
  return true;
}

/** Removes a node from the cluster and kills it. Later it rejoins with its data. */
export async function rejoin(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    const other = context.random.pick(context.cluster.nodes.filter((some) => some !== node));
    await rest(other.address, "POST", "/api/v1/cluster/remove", { body: { nodeId: node.name } }).catch(() => null);
    await node.end("SIGKILL");
    await context.waitDuration();
    await context.restart(node, "--join", other.proxy.address);
    await readmission(context, node);
  });
}

/**
 * Waits until a node is a voter again. If the response to its removal was lost, the removal may take effect after the node has
 * checked its membership. It is then added again.
 */
export async function readmission(context: FaultContext, node: ChaosNode): Promise<void> {
  while (!context.stopped.aborted) {
    const status = await (await context.cluster.leader())?.status();
    if (status?.members.some(({ nodeId, voter }) => nodeId === node.name && voter)) return;
    if (status) await context.cluster.readmit([node], status);
    await context.pause(PAUSE_MS);
  }
}

/**
 * Keeps a node down or isolated until the others have compacted their logs, so that it needs a snapshot. No other fault affects
 * the cluster's processes in the meantime, so that enough entries are written.
 */
export async function fallBehind(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively(context.cluster.nodes, async () => {
    const isDown = context.random.chance(0.5);
    const others = context.cluster.nodes.filter((other) => other !== node);
    const heal = context.cluster.links.obstruct(between([node.name], isDown ? [] : others.map(({ name }) => name)), { kind: "refuse" });
    if (isDown) await node.end("SIGKILL");
    await flood(others, LIMITS.snapshotEntries + LIMITS.snapshotTrailing, context.stopped);
    heal();
    if (isDown) await context.restart(node);
  });
}

/** Length and number of large values. */
const LARGE = 200_000;
const LARGE_WRITES = 60;

/** Writes large values as fast as possible. */
export async function writeLargeValues({ cluster, stopped }: FaultContext): Promise<boolean> {
  await flood(cluster.nodes, LARGE_WRITES, stopped, "x".repeat(LARGE));
  return true;
}
