import type { Connection, Listener } from "../cluster/connection.ts";
import { ConnectionError } from "../cluster/errors.ts";
import type { Routed, Router } from "../cluster/router.ts";
import { LIMITS } from "../generated/limits.ts";

/** A subscription that needs a connection. */
export interface RoutedSubscription extends Routed, Listener {
  readonly namespace: string;
  /** Subscribes on a connection that has opened. */
  begin(connection: Connection): void;
  close(): void;
}

/**
 * Assigns connections to subscriptions. A connection allows one subscription per namespace and a limited number in total.
 * Subscriptions use the main connection to a node while possible, and additional ones otherwise.
 */
export class WatchConnections {
  readonly router: Router;
  readonly #subscriptions = new Set<RoutedSubscription>();
  /** Additional connections by address. */
  readonly #additional = new Map<string, Set<Connection>>();
  /** Subscriptions that start when their connection opens. */
  readonly #pending = new Map<Connection, Set<RoutedSubscription>>();
  readonly #full = new WeakSet<Connection>();

  constructor(router: Router) {
    this.router = router;
  }

  /** Adds a subscription and routes it to a node. */
  add(subscription: RoutedSubscription): void {
    this.#subscriptions.add(subscription);
    this.router.route(subscription);
  }

  /** Removes a subscription. */
  remove(subscription: RoutedSubscription): void {
    this.#subscriptions.delete(subscription);
    this.router.drop(subscription);
  }

  /**
   * Returns a connection for a subscription to the same node as another connection. If it is not open yet, the subscription starts
   * when it opens.
   */
  assign(subscription: RoutedSubscription, main: Connection): Connection {
    const { namespace } = subscription;
    const additional = this.#additional.get(main.address) ?? new Set();
    const connection = [main, ...additional].find((candidate) => this.#hasRoom(candidate, namespace)) ?? this.#open(main.address);
    connection.listeners.set(namespace, subscription);
    this.#pending.get(connection)?.add(subscription);
    return connection;
  }

  /** The node rejects further subscriptions on a connection. */
  isFull(connection: Connection): void {
    this.#full.add(connection);
  }

  /** A subscription has left a connection: closes it if it is an additional one without subscriptions. */
  left(connection: Connection): void {
    if (connection.listeners.size > 0 || this.#additional.get(connection.address)?.has(connection) !== true) return;
    connection.end(new ConnectionError("The connection has no subscriptions left."));
  }

  close(): void {
    for (const subscription of [...this.#subscriptions]) subscription.close();
  }

  #hasRoom(connection: Connection, namespace: string): boolean {
    if (!connection.isOpen && !this.#pending.has(connection)) return false;
    const { listeners } = connection;
    return !listeners.has(namespace) && listeners.size < LIMITS.subscriptionsPerConnection && !this.#full.has(connection);
  }

  #open(address: string): Connection {
    const connection = this.router.nodes.open(address, {
      opened: (opened) => {
        const pending = this.#pending.get(opened) ?? [];
        this.#pending.delete(opened);
        for (const subscription of pending) {
          if (opened.listeners.get(subscription.namespace) === subscription) subscription.begin(opened);
        }
        this.left(opened);
      },
      closed: (closed) => {
        this.#pending.delete(closed);
        const additional = this.#additional.get(address);
        additional?.delete(closed);
        if (additional?.size === 0) this.#additional.delete(address);
      },
    });
    this.#pending.set(connection, new Set());
    const additional = this.#additional.get(address);
    if (additional === undefined) this.#additional.set(address, new Set([connection]));
    else additional.add(connection);
    return connection;
  }
}
