import type { Connection, ConnectionOptions } from "./connection.ts";
import { ConcordanceError, ConnectionError } from "./errors.ts";
import { LeaderTracker } from "./leader-tracker.ts";
import type { Node } from "./nodes.ts";
import { Nodes } from "./nodes.ts";
import { concernsNode } from "./retry-policy.ts";

/** An item to be sent to a node. */
export interface Routed {
  readonly goesToLeader: boolean;
  /** Time by which it must be sent, by `performance.now()`. */
  readonly deadline: number;
  /** Earliest time at which it may be sent, by `performance.now()`. */
  readonly notBefore: number;
  /** @param forward whether the node must forward the call to the leader */
  send(connection: Connection, forward: boolean): void;
  /** The deadline passed before it was sent. */
  expired(): void;
  /** It cannot be sent at all. */
  failed(error: Error): void;
}

/** Connection state of a client. */
export interface ClientState {
  /** Addresses of the connected nodes, as `host:port`. */
  readonly connected: readonly string[];
  /** Address of the leader; null if unknown. */
  readonly leader: string | null;
  /** The error of the last connection; null if the change was not caused by one. */
  readonly problem: Error | null;
}

export interface RouterOptions extends ConnectionOptions {
  readonly addresses: readonly string[];
  readonly timeoutMs: number;
  readonly onState: (state: ClientState) => void;
}

/** Intervals at which waiting items are retried, in ms: the first one for a number of rounds, then the second one. */
const ROUND_MS = 25;
const EAGER_ROUNDS = 120;
const LATER_ROUND_MS = 250;
/** Interval of connection checks, in ms. */
const CHECK_MS = 250;
/** Time for which an unavailable node is avoided, in ms. */
const AVOID_MS = 500;

/** Routes calls and subscriptions to nodes, and queues them until a node is available. */
export class Router {
  readonly nodes: Nodes;
  readonly timeoutMs: number;
  readonly #onState: (state: ClientState) => void;
  readonly #leaderTracker: LeaderTracker;
  readonly #waiting = new Set<Routed>();
  readonly #checks: NodeJS.Timeout;
  #round: NodeJS.Timeout | undefined;
  #rounds = 0;
  #checkedAt = performance.now();
  #lastState = "";
  #closed: ConnectionError | null = null;

  constructor({ addresses, apiKey, trust, timeoutMs, parseJson, onState }: RouterOptions) {
    this.timeoutMs = timeoutMs;
    this.#onState = onState;
    this.nodes = new Nodes({
      addresses,
      apiKey,
      parseJson,
      trust,
      onOpened: (node) => this.#opened(node),
      onClosed: (node, connection, reason, hasChanged) => this.#lost(node, connection.wasOpen, reason, hasChanged),
    });
    this.#leaderTracker = new LeaderTracker(this.nodes, () => {
      this.#notifyState(null);
      this.#release(true);
    });
    this.#checks = setInterval(() => this.#check(), Math.min(CHECK_MS, Math.max(1, timeoutMs / 4))).unref();
  }

  /** Sends an item now or as soon as possible. */
  route(item: Routed): void {
    const connection = this.#connectionFor(item);
    if (connection === null) this.wait(item);
    else this.#send(item, connection);
  }

  /** Queues an item until it can be sent and its `notBefore` has passed. */
  wait(item: Routed): void {
    if (this.#closed !== null) {
      item.failed(this.#closed);
      return;
    }
    this.#waiting.add(item);
    if (item.goesToLeader && this.#leaderTracker.isMissing) this.#leaderTracker.search();
    this.#round ??= setTimeout(this.#next, ROUND_MS);
  }

  /** Removes an item from the queue. */
  drop(item: Routed): void {
    this.#waiting.delete(item);
  }

  /** Updates the leader and node states from an error. @param isForwarded whether the node should have forwarded the call */
  handleError(error: ConcordanceError, { goesToLeader }: Routed, connection: Connection, isForwarded: boolean): void {
    if (concernsNode(error, goesToLeader)) this.nodes.at(connection.address).avoid(AVOID_MS);
    this.#leaderTracker.handleError(error, connection, isForwarded);
    this.#notifyState(null);
  }

  /** The error for items that could not be sent in time. */
  get obstacle(): Error {
    if (this.nodes.hasOpen) return new ConcordanceError("NO_LEADER", `No cluster leader found within ${this.timeoutMs} ms.`);
    return new ConnectionError(`No node could be reached within ${this.timeoutMs} ms. ${this.nodes.problems}`);
  }

  /** Closes all connections. Waiting items fail. */
  close(): void {
    if (this.#closed !== null) return;
    this.#closed = new ConnectionError("The client is closed.");
    clearInterval(this.#checks);
    clearTimeout(this.#round);
    this.nodes.close(this.#closed);
    this.#failWaiting(this.#closed);
  }

  #connectionFor({ goesToLeader }: Routed): Connection | null {
    if (this.#closed !== null) return null;
    return goesToLeader ? this.#leaderTracker.connection : this.nodes.any();
  }

  #send(item: Routed, connection: Connection): void {
    item.send(connection, item.goesToLeader && this.#leaderTracker.isForwarding(connection));
  }

  readonly #next = (): void => {
    this.#round = undefined;
    this.#release();
    if (this.#waiting.size === 0) {
      this.#rounds = 0;
      return;
    }
    this.#rounds += 1;
    this.#round ??= setTimeout(this.#next, this.#rounds < EAGER_ROUNDS ? ROUND_MS : LATER_ROUND_MS);
    if (this.#leaderTracker.isMissing && this.#waiting.values().some((item) => item.goesToLeader)) this.#leaderTracker.search();
  };

  /** @param early whether to ignore `notBefore`, because the route has changed */
  #release(early = false): void {
    const now = performance.now();
    const connections = new Map<boolean, Connection | null>();
    for (const item of [...this.#waiting]) {
      const { goesToLeader } = item;
      if (item.deadline <= now) {
        this.#waiting.delete(item);
        item.expired();
      } else if (early || item.notBefore <= now) {
        let connection = connections.get(goesToLeader);
        if (connection === undefined) {
          connection = this.#connectionFor(item);
          connections.set(goesToLeader, connection);
        }
        if (connection === null || !this.#waiting.delete(item)) continue;
        this.#send(item, connection);
      }
    }
  }

  #opened(node: Node): void {
    this.#leaderTracker.ask(node);
    this.#notifyState(null);
    this.#release();
  }

  #lost(node: Node, wasOpen: boolean, reason: ConnectionError | ConcordanceError, hasChanged: boolean): void {
    // A node that is unreachable from here may still be reachable by others.
    if (wasOpen) this.#leaderTracker.lost(node);
    this.#notifyState(hasChanged && this.#closed === null ? reason : null);
    if (reason instanceof ConcordanceError && !reason.retryable && !this.nodes.hasOpen) this.#failWaiting(reason);
  }

  #failWaiting(error: Error): void {
    const items = [...this.#waiting];
    this.#waiting.clear();
    for (const item of items) item.failed(error);
  }

  #check(): void {
    const now = performance.now();
    this.nodes.check(now, now - this.#checkedAt);
    this.#checkedAt = now;
    this.#leaderTracker.check();
  }

  #notifyState(problem: Error | null): void {
    const connected = this.nodes.all.filter(({ open }) => open !== null).map(({ address }) => address);
    const state: ClientState = { connected, leader: this.#leaderTracker.leader, problem };
    const serialized = JSON.stringify([connected, state.leader]);
    if (serialized === this.#lastState && problem === null) return;
    this.#lastState = serialized;
    // Errors of the callback must not affect the caller.
    queueMicrotask(() => this.#onState(state));
  }
}
