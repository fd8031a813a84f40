import type { ClusterStatus } from "../generated/types.ts";
import { isAddress } from "./address.ts";
import type { Connection } from "./connection.ts";
import { type ConcordanceError, ConnectionError } from "./errors.ts";
import { LeaderState } from "./leader-state.ts";
import type { Node } from "./nodes.ts";
import { type Nodes, PARALLEL_AFTER_MS } from "./nodes.ts";
import { concernsLeading } from "./retry-policy.ts";

/** Minimum interval between searches for the leader, in ms. */
const SEARCH_MS = 12;
/** Time after which calls are forwarded through another node if the leader is unreachable from here, in ms. */
const FORWARD_AFTER_MS = 500;
/** Interval of status requests to a node with subscriptions, in ms. */
const LISTENED_STATUS_MS = 1000;
/** Time without a leader after which a node counts as cut off from its cluster, and time for which it is then avoided, in ms. */
const LEADERLESS_MS = 2000;
const LEADERLESS_AVOID_MS = 10_000;

/** Time limit for a status request, in ms. */
const STATUS_TIMEOUT_MS = 1000;

/** Tracks the leader across nodes, and detects nodes that are cut off from their cluster. */
export class LeaderTracker {
  readonly #nodes: Nodes;
  readonly #onRouteChange: () => void;
  readonly #leader = new LeaderState();
  /** The node that forwards calls while the leader is unreachable from here. */
  #via: Node | null = null;
  #searchedAt = 0;

  /** @param onRouteChange called when calls to the leader have a new route */
  constructor(nodes: Nodes, onRouteChange: () => void) {
    this.#nodes = nodes;
    this.#onRouteChange = onRouteChange;
  }

  /** Address of the leader; null if unknown. */
  get leader(): string | null {
    return this.#leader.address;
  }

  /** The connection for calls to the leader; null if there is none yet. */
  get connection(): Connection | null {
    const { address, isLost } = this.#leader;
    // Any node names the leader in its response.
    if (address === null) return isLost ? null : this.#nodes.any();
    const node = this.#nodes.at(address);
    if (node.open !== null) return node.open;
    this.#nodes.connect(node);
    return this.#via?.open ?? null;
  }

  /** Whether the leader is unknown or unreachable, or slow to connect. */
  get isMissing(): boolean {
    const { address, isLost } = this.#leader;
    if (address === null) return isLost;
    const { open, unreachableSince, connectingSince } = this.#nodes.at(address);
    return open === null && (unreachableSince !== null || performance.now() - connectingSince > PARALLEL_AFTER_MS);
  }

  /** Whether calls on this connection must be forwarded to the leader. */
  isForwarding(connection: Connection): boolean {
    return this.#via !== null && this.#via.open === connection;
  }

  /** Updates the leader from an error. @param isForwarded whether the node should have forwarded the call */
  handleError(error: ConcordanceError, connection: Connection, isForwarded: boolean): void {
    if (!concernsLeading(error)) return;
    const { address } = this.#leader;
    // Only the current leader can step down.
    if (address !== null && !isForwarded && this.#nodes.at(address).open !== connection) return;
    const named = error.data.leader;
    if (error.code === "NOT_LEADER" && isAddress(named) && named !== address) this.#leader.changedTo(named);
    else this.#leader.lost();
    this.#via = null;
  }

  /** Requests the status of all nodes to find the leader. */
  search(): void {
    const now = performance.now();
    if (now - this.#searchedAt < SEARCH_MS) return;
    this.#searchedAt = now;
    this.#nodes.connectAll();
    for (const node of this.#nodes.all) this.ask(node);
  }

  /** Requests a node's status. */
  ask(node: Node): void {
    requestStatus(node, (status) => this.#learned(node, status));
  }

  /** An open connection to a node was lost. */
  lost({ address, id }: Node): void {
    const leader = this.#leader.address;
    if (leader === null) return;
    if (leader === address || (id !== null && this.#nodes.at(leader).memberId === id)) this.#leader.lost();
  }

  /** Must be called periodically. */
  check(): void {
    const now = performance.now();
    for (const node of this.#nodes.all) {
      if (now - node.statusRequestedAt >= LISTENED_STATUS_MS && this.#nodes.hasSubscriptions(node)) this.ask(node);
    }
    const { address } = this.#leader;
    // Search early, so that calls do not wait until the connection is considered dead.
    if (address !== null && this.#nodes.at(address).open?.isUnresponsive === true) this.search();
  }

  #learned(node: Node, status: ClusterStatus): void {
    this.#nodes.learn(node, status);
    if (this.#leader.applyStatus(node.address, status)) {
      this.#via = null;
      this.#onRouteChange();
    }
    this.#considerForwarding(node, status);
    this.#considerLeaving(node, status);
  }

  #considerForwarding(node: Node, { leader, members }: ClusterStatus): void {
    const { address } = this.#leader;
    if (address === null || this.#via?.open != null || node.id === leader) return;
    const { open, unreachableSince } = this.#nodes.at(address);
    if (open !== null || unreachableSince === null || performance.now() - unreachableSince < FORWARD_AFTER_MS) return;
    if (!members.some((member) => member.nodeId === leader && member.address === address)) return;
    this.#via = node;
    this.#onRouteChange();
  }

  /** Leaves a node that is cut off from its cluster if another one is not. Such a node has no changes to report. */
  #considerLeaving(node: Node, { leader }: ClusterStatus): void {
    const now = performance.now();
    const since = leader === null ? (node.leaderlessSince ?? now) : null;
    node.leaderlessSince = since;
    if (since === null || now - since < LEADERLESS_MS || !this.#nodes.hasSubscriptions(node)) return;
    const isBetter = (other: Node) =>
      other.open !== null && other.leaderlessSince === null && !other.isStatusPending && other.statusRequestedAt > since;
    if (this.#nodes.all.some(isBetter)) {
      node.avoid(LEADERLESS_AVOID_MS);
      this.#nodes.leave(node, new ConnectionError(`${node.address} is cut off from its cluster.`));
    } else {
      this.search();
    }
  }
}

/** Requests a node's status, unless a request is pending. Failures are ignored. */
function requestStatus(node: Node, onStatus: (status: ClusterStatus) => void): void {
  const { open } = node;
  if (open === null || node.isStatusPending) return;
  node.isStatusPending = true;
  node.statusRequestedAt = performance.now();
  const done = () => {
    node.isStatusPending = false;
  };
  open.send("cluster/status", "{}", {
    deadline: node.statusRequestedAt + STATUS_TIMEOUT_MS,
    answered: (status) => {
      done();
      if (isStatus(status)) onStatus(status);
    },
    rejected: done,
    lost: done,
    expired: done,
  });
}

function isStatus(status: object): status is ClusterStatus {
  const { nodeId, clusterId, members } = status as Partial<ClusterStatus>;
  return typeof nodeId === "string" && typeof clusterId === "string" && Array.isArray(members);
}
