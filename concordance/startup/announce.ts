import { setTimeout as delay } from "node:timers/promises";
import { ERROR_CODES } from "../../generated/concordance/error-codes.ts";
import type { ClusterMember, ClusterStatus } from "../../generated/concordance/types.ts";
import type { LeaderLink } from "../api/leader-link.ts";
import { ConcordanceError } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";
import type { Logger } from "../observability/logger.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import { isMemberAddress } from "../wire/address.ts";

export interface AnnounceOptions {
  readonly node: ConcordanceNode;
  readonly peers: Pick<PeerNetwork, "foundAt">;
  /** Address at which other nodes reach this one. */
  readonly address: string;
  /** Address of a node in the cluster, or null. Needed by a new node, and if all nodes have moved. */
  readonly join: string | null;
  /** Join without a vote. */
  readonly learner: boolean;
  readonly link: LeaderLink;
  readonly logger: Logger;
  readonly stopped: AbortSignal;
}

type MemberAddress = Pick<ClusterMember, "nodeId" | "address">;

const RETRY_MS = 250;
/** Interval of the checks whether a leader is known, in ms, and the number of failed ones after which the node registers again. */
const CHECK_MS = 2_500;
const SILENT_CHECKS = 2;
/** Number of attempts to reach a leader before other members are asked. They know whether this node was removed. */
const PATIENT_ATTEMPTS = 8;

/**
 * Registers this node and its current address with the cluster: joins it, or updates the address. Does so again whenever the node
 * knows no leader for some seconds or has another address in the log, until it stops. An address that other nodes cannot connect to is not registered, and neither is
 * a node that was removed.
 */
export async function announce(options: AnnounceOptions): Promise<void> {
  const { node, address, logger, stopped } = options;
  if (!isMemberAddress(address)) {
    logger.warn({ address }, "invalid address for other nodes, set --advertise");
    return;
  }
  let wasMember = node.hasBeenMember;
  let isWarned = false;
  while (!stopped.aborted && node.problem === null) {
    await untilRegistered(options, wasMember);
    wasMember = true;
    if ((await untilSilence(options)) || isWarned) continue;
    isWarned = true;
    // The operator of a new node looks at this log first.
    logger.warn({ address }, "the leader does not reach this node, check --advertise, the peer key and the network");
  }
}

async function untilRegistered(options: AnnounceOptions, wasMember: boolean): Promise<void> {
  const { node, logger, stopped } = options;
  let lastReason = "";
  for (let attempt = 0; !stopped.aborted && node.problem === null; attempt += 1) {
    try {
      if (await register(options, wasMember, attempt)) return;
    } catch (error) {
      const { message: reason } = error as Error;
      const isTemporary = error instanceof ConcordanceError && ERROR_CODES[error.code].retryable;
      if (reason !== lastReason) logger[isTemporary ? "info" : "warn"]({ reason }, "registering with the cluster failed, retrying");
      lastReason = reason;
    }
    await delay(RETRY_MS, undefined, { signal: stopped }).catch(() => undefined);
  }
}

/**
 * Resolves when this node has known no leader for a while, because it may have been removed, or when an operator has given it another
 * address, which may be that of another member.
 *
 * @returns false if no leader has contacted it at all
 */
async function untilSilence({ node, address, stopped }: AnnounceOptions): Promise<boolean> {
  let hasContact = false;
  for (let silent = 0; silent < SILENT_CHECKS; silent += 1) {
    await delay(CHECK_MS, undefined, { signal: stopped }).catch(() => undefined);
    if (stopped.aborted || node.problem !== null) return true;
    if (ownMembers(node).some((member) => member.nodeId === node.id && member.address !== address)) return true;
    if (node.status.leader === null) continue;
    hasContact = true;
    silent = -1;
  }
  return hasContact;
}

/** Returns true if there is nothing left to do. */
async function register(options: AnnounceOptions, wasMember: boolean, attempt: number): Promise<boolean> {
  const { node, peers, address, learner, link, logger } = options;
  if (node.isLeader) {
    if (!isListed(ownMembers(node), node.id, address)) await node.changeMembership({ kind: "add", id: node.id, address, as: "voter" });
    return true;
  }
  const places = placesToAsk(options, attempt);
  const at = places[attempt % places.length];
  if (at === undefined) {
    if (attempt < PATIENT_ATTEMPTS) return false;
    throw new Error("No other node is known. Start this node with --join HOST:PORT.");
  }
  const { clusterId, nodeId } = (await link.call(at, "cluster/status", {})) as ClusterStatus;
  if (clusterId !== node.cluster) throw new Error(`The node at ${at} belongs to another cluster.`);
  peers.foundAt(nodeId, at);
  const { members } = (await link.call(at, "cluster/status", { consistency: "linearizable" })) as ClusterStatus;
  if (isListed(members, node.id, address)) return true;
  if (wasMember && !members.some((member) => member.nodeId === node.id)) {
    node.notMember();
    return true;
  }
  await link.call(at, "cluster/join", { nodeId: node.id, address, learner });
  logger.info({ address }, "registered with the cluster");
  return true;
}

/** Returns the addresses of nodes that may know the leader. */
function placesToAsk({ node, address, join }: AnnounceOptions, attempt: number): string[] {
  const members = node.leaderAddress === null && attempt >= PATIENT_ATTEMPTS ? ownMembers(node).map((member) => member.address) : [];
  const places = [join, node.leaderAddress, ...members].filter((place) => place !== null && place !== address);
  return [...new Set(places as string[])];
}

function ownMembers(node: ConcordanceNode): MemberAddress[] {
  return node.status.members.map(({ id, address }) => ({ nodeId: id, address }));
}

function isListed(members: readonly MemberAddress[], id: string, address: string): boolean {
  return members.some((member) => member.nodeId === id && member.address === address);
}
