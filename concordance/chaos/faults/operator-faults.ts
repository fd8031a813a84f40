import { cp, rm } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { ERROR_CODES } from "../../../generated/concordance/error-codes.ts";
import type { ClusterStatus } from "../../../generated/concordance/types.ts";
import { freePort } from "../../../scripts/test/free-port.ts";
import { type RestAnswer, rest } from "../../testing/rest.ts";
import type { ChaosNode } from "../cluster/chaos-node.ts";
import { flood } from "../load/flood.ts";
import { readmission } from "./cluster-faults.ts";
import type { FaultContext } from "./context.ts";

/*
 * Mistakes of operators. Each fault checks that the cluster notices the mistake, and then does what `operations.md` says.
 */

/** Number of checks, and the pause between them in ms. Other faults may delay the cluster. */
const ATTEMPTS = 600;
const PAUSE_MS = 100;
/** Number of writes that an outdated folder lacks. */
const LOST_WRITES = 100;
/** Part of the message of a node that has lost data. */
const LOST_DATA = "has lost data";
/** ID of a node that does not exist. */
const ABSENT = "absent";

/** Puts an older copy of a data folder back. The node must notice that it has lost data. */
export async function putOldFolderBack(context: FaultContext, node: ChaosNode): Promise<boolean> {
  const { cluster } = context;
  return await context.useExclusively(cluster.nodes, async () => {
    const copy = `${node.dataDir}.copy`;
    await node.end("SIGTERM");
    await cp(node.dataDir, copy, { recursive: true });
    await context.restart(node);
    await flood(cluster.nodes, LOST_WRITES, context.stopped);
    // Without these writes, nothing would be lost.
    const isAhead = await holds(async () => isUpToDate(node, await cluster.leader()), context.stopped);
    await node.end("SIGTERM");
    if (isAhead) {
      await rm(node.dataDir, { recursive: true });
      await cp(copy, node.dataDir, { recursive: true });
    }
    await rm(copy, { recursive: true });
    if (!isAhead) {
      await context.restart(node);
      return;
    }
    if (!(await noticesLoss(node))) {
      context.problems.push(`The folder of ${node.name} was replaced by an older copy, but the node did not report that.`);
    }
    await node.end("SIGKILL");
    await replace(context, node);
  });
}

/** Starts a node. Returns whether it reports that it has lost data, either at once or as soon as another node reports it. */
async function noticesLoss(node: ChaosNode): Promise<boolean> {
  try {
    await node.start();
  } catch (error) {
    return (error as Error).message.includes(LOST_DATA);
  }
  return await holds(async () => (await node.status())?.problem?.includes(LOST_DATA) === true);
}

/** Deletes a data folder. The node must not return under its ID before it was removed. */
export async function loseFolder(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively(context.cluster.nodes, async () => {
    await node.end("SIGKILL");
    await rm(node.dataDir, { recursive: true });
    const isRejected = () =>
      node.start("--join", otherThan(context, node).proxy.address).then(
        () => false,
        (error: Error) => error.message.includes(`already has a member ${node.name}`),
      );
    if (!(await holds(isRejected))) context.problems.push(`${node.name} returned with an empty folder, although it was a member.`);
    await replace(context, node);
  });
}

/** Gives a running member and a new node wrong addresses. Neither may have an effect on the cluster. */
export async function mistypeAddress(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    const wrong = `127.0.0.1:${await freePort()}`;
    const join = (nodeId: string, address: string) => change(context, node, "join", { nodeId, address });
    for (const address of [wrong, otherThan(context, node).proxy.address]) {
      const answer = await join(node.name, address);
      const members = answer?.status === 200 ? (answer.body as ClusterStatus).members : [];
      if (members.some((member) => member.nodeId === node.name && member.address === address))
        context.problems.push(`The cluster accepted ${address} as the address of ${node.name}.`);
    }
    await join(ABSENT, wrong);
    await context.waitDuration();
    await remove(context, node, ABSENT);
  });
}

/** Restarts all nodes at new addresses. Each one but the first is given the new address of another. */
export async function moveAll(context: FaultContext): Promise<boolean> {
  const { cluster } = context;
  const { nodes } = cluster;
  return await context.useExclusively(nodes, async () => {
    await Promise.all(nodes.map((node) => node.end("SIGKILL")));
    await Promise.all(nodes.map(({ proxy }) => proxy.move()));
    const joinOf = (at: number) => (at === 0 ? [] : ["--join", nodes[at - 1]?.proxy.address ?? ""]);
    await Promise.all(nodes.map((node, at) => context.restart(node, ...joinOf(at))));
    const isKnown = async () => {
      const members = (await statusOfLeader(context))?.members ?? [];
      return nodes.every(({ proxy }) => members.some(({ address }) => address === proxy.address));
    };
    if (!(await holds(isKnown))) context.problems.push("All nodes have moved, and the cluster did not adopt their addresses.");
  });
}

/** Removes a node while it is down, and restarts it as before. It must stay out until it is added again. */
export async function restartRemoved(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively(context.cluster.nodes, async () => {
    await node.end("SIGKILL");
    await remove(context, node);
    await context.restart(node);
    if (!(await holds(async () => (await node.status())?.problem?.includes("was removed") === true)))
      context.problems.push(`${node.name} was removed, but did not report that after a restart.`);
    if ((await statusOfLeader(context))?.members.some(({ nodeId }) => nodeId === node.name))
      context.problems.push(`${node.name} was removed, and has added itself again.`);
    await readmission(context, node);
  });
}

/** Removes a node and adds it again with an empty folder. */
async function replace(context: FaultContext, node: ChaosNode): Promise<void> {
  await remove(context, node);
  await rm(node.dataDir, { recursive: true, force: true });
  await context.restart(node, "--join", otherThan(context, node).proxy.address);
  await readmission(context, node);
}

/** Waits until the removal is committed. The leader's list of members shows it earlier. */
async function remove(context: FaultContext, node: ChaosNode, nodeId = node.name): Promise<void> {
  const isRemoved = async () => {
    const answer = await change(context, node, "remove", { nodeId });
    return answer?.status === 200 || answer?.status === ERROR_CODES.UNKNOWN_MEMBER.httpStatus;
  };
  if (!(await holds(isRemoved))) context.problems.push(`${nodeId} could not be removed.`);
}

/** Requests a membership change from another node. Returns null if it does not respond. */
function change(context: FaultContext, node: ChaosNode, what: "join" | "remove", body: object): Promise<RestAnswer | null> {
  return rest(otherThan(context, node).address, "POST", `/api/v1/cluster/${what}`, { body }).catch(() => null);
}

async function statusOfLeader({ cluster }: FaultContext): Promise<ClusterStatus | null> {
  return (await (await cluster.leader())?.status()) ?? null;
}

async function isUpToDate(node: ChaosNode, leader: ChaosNode | undefined): Promise<boolean> {
  const [own, leading] = await Promise.all([node.status(), leader?.status()]);
  return own != null && leading != null && own.appliedIndex >= leading.commitIndex - LOST_WRITES / 2;
}

function otherThan({ cluster, random }: FaultContext, node: ChaosNode): ChaosNode {
  return random.pick(cluster.nodes.filter((other) => other !== node));
}

/** Waits until a condition holds. Returns false if it does not, or when stopped. */
async function holds(condition: () => Promise<boolean>, stopped?: AbortSignal): Promise<boolean> {
  for (let attempt = 0; attempt < ATTEMPTS && stopped?.aborted !== true; attempt += 1) {
    if (await condition()) return true;
    await delay(PAUSE_MS);
  }
  return false;
}
