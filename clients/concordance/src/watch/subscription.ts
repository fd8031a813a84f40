import type { Connection } from "../cluster/connection.ts";
import { CompactedError, type ConcordanceError, ConnectionError } from "../cluster/errors.ts";
import { retryDelay } from "../cluster/retry-policy.ts";
import type { StreamMethod, StreamNotifications } from "../generated/calls.ts";
import { ResumeCursor } from "../generated/resume-cursor.ts";
import type { ClusterId, Revision, Subscribed } from "../generated/types.ts";
import type { ChangeBuffer } from "./change-buffer.ts";
import type { RoutedSubscription, WatchConnections } from "./watch-connections.ts";

/** Limits of the buffer, in changes and bytes. When one is reached, the subscription pauses until a quarter is left. */
const MAX_CHANGES = 10_000;
const MAX_BYTES = 32 * 1024 * 1024;
const RESUME_SHARE = 0.25;

/** Revision after which a subscription starts, and its cluster. Null if not given. */
export interface StartPosition {
  readonly since: Revision | null;
  readonly clusterId: ClusterId | null;
  /** Whether a subscription without `since` must start after every acknowledged write. */
  readonly isLinearizable: boolean;
}

/** Keeps a watch subscribed: subscribes again whenever a subscription is lost, and resumes at its last position. */
export class Subscription implements RoutedSubscription {
  readonly goesToLeader = false;
  readonly deadline = Number.POSITIVE_INFINITY;
  notBefore = 0;
  readonly namespace: string;
  readonly #started = Promise.withResolvers<void>();
  readonly #ending = Promise.withResolvers<void>();
  readonly #connections: WatchConnections;
  readonly #buffer: ChangeBuffer;
  readonly #cursor: ResumeCursor;
  readonly #isLinearizable: boolean;
  #connection: Connection | null = null;
  /** Whether the node has confirmed the subscription. Earlier notifications belong to the previous one. */
  #isLive = false;
  #isPaused = false;
  #isOver = false;
  #failures = 0;
  #clusterId: ClusterId | null;

  constructor(connections: WatchConnections, namespace: string, { since, clusterId, isLinearizable }: StartPosition, buffer: ChangeBuffer) {
    this.#connections = connections;
    this.namespace = namespace;
    this.#cursor = new ResumeCursor(since);
    this.#clusterId = clusterId;
    this.#isLinearizable = isLinearizable;
    this.#buffer = buffer;
    // Callers need not await these promises: the loop reports errors as well.
    this.opened.catch(() => undefined);
    this.ended.catch(() => undefined);
    connections.add(this);
  }

  /** Cluster that the cursor belongs to; null if it is not known. */
  get clusterId(): ClusterId | null {
    return this.#clusterId;
  }

  /** See `Watch.opened`. */
  get opened(): Promise<void> {
    return this.#started.promise;
  }

  /** Resolves when the watch was closed. Rejects with the error that ended it. */
  get ended(): Promise<void> {
    return this.#ending.promise;
  }

  send(connection: Connection): void {
    this.#connection = this.#connections.assign(this, connection);
    if (this.#connection.isOpen) this.begin(this.#connection);
  }

  begin(connection: Connection): void {
    const { namespace } = this;
    const { since } = this.#cursor;
    const position = since === null ? {} : { sinceRevision: since, clusterId: this.#clusterId ?? undefined };
    const subscribe = () =>
      this.#call(connection, "watch/subscribe", { namespace, ...position }, (result) => this.#confirmed(result as Subscribed));
    if (since !== null || !this.#isLinearizable) subscribe();
    // A node answers a linearizable read once it has caught up.
    else this.#call(connection, "kv/list", { namespace, limit: 1, consistency: "linearizable", forward: true }, subscribe);
  }

  /** Makes a call that leads to the subscription. Ignores its outcome if the subscription has left the connection. */
  #call(connection: Connection, method: StreamMethod, params: object, answered: (result: object) => void): void {
    const current = (does: () => void) => {
      if (this.#connection === connection && !this.#isLive) does();
    };
    connection.send(method, JSON.stringify(params), {
      deadline: performance.now() + this.#connections.router.timeoutMs,
      answered: (result) => current(() => answered(result)),
      rejected: (error) => current(() => this.#rejected(error, connection)),
      // `Listener.lost` handles it.
      lost: () => undefined,
      expired: () => current(() => this.#subscribeAgain()),
    });
  }

  changed(
    { namespace, key, op, value, version, revision, updatedBy, updatedAt }: StreamNotifications["watch/change"],
    bytes: number,
  ): void {
    if (!this.#isLive || !this.#cursor.take(revision)) return;
    this.#buffer.push({ namespace, key, op, value, version, revision, updatedBy, updatedAt }, bytes);
    if (this.#buffer.changes < MAX_CHANGES && this.#buffer.bytes < MAX_BYTES) return;
    this.#isPaused = true;
    this.#leave();
  }

  progressed(revision: Revision): void {
    if (!this.#isLive) return;
    this.#cursor.reached(revision);
    this.#buffer.mark(revision);
  }

  lost(): void {
    this.#connection = null;
    this.#subscribeAgain();
  }

  /** A change was taken from the buffer: resumes if it has room. */
  taken(): void {
    const { changes, bytes } = this.#buffer;
    if (this.#isOver || !this.#isPaused || changes > MAX_CHANGES * RESUME_SHARE || bytes > MAX_BYTES * RESUME_SHARE) return;
    this.#isPaused = false;
    this.#connections.router.route(this);
  }

  expired(): void {
    // A subscription waits without a time limit.
  }

  failed(error: Error): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#leave();
    this.#connections.remove(this);
    this.#started.reject(error);
    this.#ending.reject(error);
    this.#buffer.end(error);
  }

  close(): void {
    if (!this.#isOver) {
      this.#isOver = true;
      this.#leave();
      this.#connections.remove(this);
      this.#started.reject(new ConnectionError("The watch was closed."));
      this.#ending.resolve();
    }
    this.#buffer.drop();
  }

  #confirmed({ revision, clusterId }: Subscribed): void {
    this.#isLive = true;
    this.#clusterId = clusterId;
    this.#failures = 0;
    const isFirst = this.#cursor.since === null;
    this.#cursor.confirmed(revision);
    this.#cursor.restarted();
    if (isFirst) this.#buffer.mark(revision);
    this.#started.resolve();
  }

  #rejected(error: ConcordanceError, connection: Connection): void {
    const { router } = this.#connections;
    router.handleError(error, this, connection, false);
    if (error.code === "COMPACTED") {
      this.failed(new CompactedError(error.message, error.data.compactedTo ?? 0, { cause: error }));
    } else if (error.code === "TOO_MANY_SUBSCRIPTIONS") {
      this.#connections.isFull(connection);
      this.#subscribeAgain();
    } else if (error.retryable) {
      this.#subscribeAgain();
    } else {
      this.failed(error);
    }
  }

  /** Subscribes again after a delay. */
  #subscribeAgain(): void {
    this.#leave();
    if (this.#isOver || this.#isPaused) return;
    this.notBefore = performance.now() + retryDelay(this.#failures, Math.random());
    this.#failures += 1;
    this.#connections.router.wait(this);
  }

  /** Leaves the connection and ignores further notifications. */
  #leave(): void {
    const connection = this.#connection;
    this.#connection = null;
    this.#isLive = false;
    if (connection?.listeners.get(this.namespace) !== this) return;
    connection.listeners.delete(this.namespace);
    if (connection.isOpen) connection.send("watch/unsubscribe", JSON.stringify({ namespace: this.namespace }), IGNORE_ANSWER);
    this.#connections.left(connection);
  }
}

/** Ignores the response. */
const IGNORE_ANSWER = {
  deadline: Number.POSITIVE_INFINITY,
  answered: () => undefined,
  rejected: () => undefined,
  lost: () => undefined,
  expired: () => undefined,
};
