import type { ClusterStatus } from "../generated/types.ts";
import { isAddress } from "./address.ts";
import { Connection, type ConnectionOptions, type ConnectionOwner } from "./connection.ts";
import type { ConcordanceError, ConnectionError } from "./errors.ts";
import { retryDelay } from "./retry-policy.ts";

export interface NodesOptions extends ConnectionOptions {
  readonly addresses: readonly string[];
  readonly onOpened: (node: Node, connection: Connection) => void;
  /** @param hasChanged whether the reason differs from that of the previous attempt */
  readonly onClosed: (node: Node, connection: Connection, reason: ConnectionError | ConcordanceError, hasChanged: boolean) => void;
}

/** Time after which another node is tried in parallel, in ms. */
export const PARALLEL_AFTER_MS = 150;

/** The nodes of a cluster and the connections to them. */
export class Nodes {
  readonly #options: NodesOptions;
  /** In the order of connection attempts: configured addresses first. */
  readonly #nodes = new Map<string, Node>();
  readonly #connections = new Set<Connection>();
  /** The node for reads and watches. */
  #preferred: Node | null = null;

  constructor(options: NodesOptions) {
    this.#options = options;
    for (const address of options.addresses) this.#nodes.set(address, new Node(address, true));
  }

  get all(): readonly Node[] {
    return [...this.#nodes.values()];
  }

  get hasOpen(): boolean {
    return this.#nodes.values().some(({ open }) => open !== null);
  }

  /** The connection errors of all nodes. */
  get problems(): string {
    const problems = this.all.flatMap(({ problem }) => problem ?? []);
    return problems.length === 0 ? "No node has answered yet." : problems.join(" ");
  }

  /** Returns the state of an address. If the same member is connected through another address, returns the state of that one. */
  at(address: string): Node {
    let node = this.#nodes.get(address);
    if (node === undefined) {
      node = new Node(address, false);
      this.#nodes.set(address, node);
    }
    return node.open === null ? (this.#openTwin(node) ?? node) : node;
  }

  /**
   * Returns a connection to any available node, always the same one while it is available, so that reads never return older data
   * than before. Returns null if no connection is open, and starts one.
   */
  any(): Connection | null {
    const preferred = this.#preferred;
    if (preferred !== null && preferred.open !== null && !preferred.isAvoided) return preferred.open;
    let avoided: Connection | null = null;
    for (const node of this.#nodes.values()) {
      const { open } = node;
      if (open === null) continue;
      if (!node.isAvoided) {
        this.#preferred = node;
        return open;
      }
      avoided ??= open;
    }
    this.#connectNext();
    return avoided;
  }

  /** Starts a connection to a node, unless one exists or has just failed. */
  connect(node: Node): void {
    if (!node.mayConnect) return;
    node.connectingSince = performance.now();
    node.connection = this.open(node.address, {
      opened: (connection) => {
        node.opened();
        this.#options.onOpened(node, connection);
      },
      closed: (connection, reason) => {
        const hasChanged = node.closed(reason.message);
        this.#options.onClosed(node, connection, reason, hasChanged);
      },
    });
  }

  /** Starts connections to all nodes. */
  connectAll(): void {
    for (const node of this.#nodes.values()) if (this.#openTwin(node) === null) this.connect(node);
  }

  /** Opens an additional connection to an address. */
  open(address: string, owner: ConnectionOwner): Connection {
    const connection = new Connection(address, this.#options, {
      opened: owner.opened,
      closed: (over, reason) => {
        this.#connections.delete(over);
        owner.closed(over, reason);
      },
    });
    this.#connections.add(connection);
    return connection;
  }

  /** Updates node IDs and member addresses from a node's status. */
  learn(from: Node, { nodeId, members }: ClusterStatus): void {
    from.id = nodeId;
    for (const { address } of members) if (isAddress(address)) this.at(address);
    for (const node of this.all) {
      node.memberId = members.find(({ address }) => address === node.address)?.nodeId ?? null;
      if (node.memberId === null && !node.isConfigured && node.connection === null) this.#nodes.delete(node.address);
    }
  }

  /** See `Connection.check`. */
  check(now: number, elapsed: number): void {
    for (const connection of [...this.#connections]) connection.check(now, elapsed);
  }

  /** Whether a connection to the node has subscriptions. */
  hasSubscriptions({ address }: Node): boolean {
    return this.#connections.values().some((connection) => connection.address === address && connection.listeners.size > 0);
  }

  /** Closes all connections to a node. */
  leave({ address }: Node, reason: ConnectionError): void {
    for (const connection of [...this.#connections]) if (connection.address === address) connection.end(reason);
  }

  /** Closes all connections. */
  close(reason: ConnectionError): void {
    for (const connection of [...this.#connections]) connection.end(reason);
  }

  /** Returns the open node of the same member under another address, if any. */
  #openTwin({ memberId, address }: Node): Node | null {
    if (memberId === null) return null;
    return this.#nodes.values().find((node) => node.id === memberId && node.address !== address && node.open !== null) ?? null;
  }

  #connectNext(): void {
    const now = performance.now();
    const opening = this.all.filter(({ connection }) => connection?.isOpen === false);
    if (opening.some(({ connectingSince }) => now - connectingSince < PARALLEL_AFTER_MS)) return;
    const next = this.all.find((node) => node.mayConnect);
    if (next !== undefined) this.connect(next);
  }
}

/** State of a node address. */
export class Node {
  readonly address: string;
  /** Whether the address was configured by the caller, not learned from the cluster. */
  readonly isConfigured: boolean;
  /** ID reported by the connected node. */
  id: string | null = null;
  /** ID of the cluster member with this address, as reported by the cluster. */
  memberId: string | null = null;
  /** The current connection, opening or open. */
  connection: Connection | null = null;
  /** Time at which the connection was started, by `performance.now()`. */
  connectingSince = 0;
  /** Whether a status request is pending. */
  isStatusPending = false;
  /** Time of the last status request, by `performance.now()`. */
  statusRequestedAt = 0;
  /** Time since which the node reports no leader; null if it reports one or has not reported yet. */
  leaderlessSince: number | null = null;
  /** Time since which the node is unreachable; null if it is reachable or was not tried. */
  unreachableSince: number | null = null;
  /** The last connection error. */
  problem: string | null = null;
  #failures = 0;
  #cooldownUntil = 0;
  #avoidedUntil = 0;

  constructor(address: string, isConfigured: boolean) {
    this.address = address;
    this.isConfigured = isConfigured;
  }

  /** The connection if it is open, else null. */
  get open(): Connection | null {
    return this.connection?.isOpen === true ? this.connection : null;
  }

  /** Whether a connection may be started: none exists, and the delay after the last failure has passed. */
  get mayConnect(): boolean {
    return this.connection === null && performance.now() >= this.#cooldownUntil;
  }

  get isAvoided(): boolean {
    return this.#avoidedUntil > 0 && performance.now() < this.#avoidedUntil;
  }

  /** Prefers other nodes for some time. */
  avoid(ms: number): void {
    this.#avoidedUntil = performance.now() + ms;
  }

  opened(): void {
    this.id = null;
    this.isStatusPending = false;
    this.leaderlessSince = null;
    this.#failures = 0;
    this.unreachableSince = null;
    this.problem = null;
  }

  /** @returns whether the error differs from the last one */
  closed(problem: string): boolean {
    const hasChanged = problem !== this.problem;
    const now = performance.now();
    this.connection = null;
    this.unreachableSince ??= now;
    this.problem = problem;
    this.#cooldownUntil = now + retryDelay(this.#failures, Math.random());
    this.#failures += 1;
    return hasChanged;
  }
}
