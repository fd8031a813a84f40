import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ConfigCaller, ConfigSubscriber } from "../config-caller.ts";
import type { ResolvedScope } from "../scopes.ts";
import type { Subscription } from "./subscription.ts";
import type { TenantSubscriptions } from "./tenant-subscriptions.ts";

/** Subscription of a connection to one namespace. */
interface Registered {
  readonly tenant: TenantSubscriptions;
  readonly userId: string;
  /** Null until it is established. */
  subscription: Subscription | null;
  /** Resolves when the previous call has finished: calls for a namespace run one after the other. */
  turn: Promise<unknown>;
  /** Number of unfinished calls. */
  calls: number;
  /** Whether the connection has unsubscribed or closed. */
  isOver: boolean;
}

/** Subscriptions by connection. */
export class SubscriptionRegister {
  /** By connection, then by namespace. */
  readonly #connections = new Map<ConfigSubscriber, Map<string, Registered>>();
  readonly #left = new WeakSet<ConfigSubscriber>();

  /**
   * Subscribes a connection. Keeps an existing subscription unless `since` is given; then the old one continues until the new one
   * starts.
   *
   * @returns the revision that `config/subscribe` promises; null if the connection has unsubscribed or closed meanwhile
   * @throws GatewayError INVALID_STATE beyond `configSubscriptions`; COMPACTED, CONFIG_UNAVAILABLE
   */
  async subscribe(tenant: TenantSubscriptions, resolved: ResolvedScope, caller: ConfigCaller, since?: number): Promise<number | null> {
    const { subscriber } = caller;
    const { namespace } = resolved;
    if (this.#left.has(subscriber)) return null;
    const registered = this.#enter(caller, namespace, tenant);
    registered.calls += 1;
    const call = registered.turn.then(() => this.#begin(registered, resolved, caller, since));
    registered.turn = call.catch(() => undefined);
    try {
      return await call;
    } finally {
      registered.calls -= 1;
      if (registered.calls === 0 && registered.subscription === null && !registered.isOver) this.#forget(subscriber, namespace);
    }
  }

  /** Ends a subscription, even if it is not established yet. Returns false if there was none. */
  unsubscribe(subscriber: ConfigSubscriber, namespace: string): boolean {
    const registered = this.#connections.get(subscriber)?.get(namespace);
    if (registered === undefined) return false;
    this.#end(namespace, registered);
    this.#forget(subscriber, namespace);
    return true;
  }

  /** Ends the subscriptions to a namespace, except those of some users. */
  restrict(namespace: string, userIds: readonly string[]): void {
    for (const [subscriber, own] of this.#connections) {
      const registered = own.get(namespace);
      if (registered !== undefined && !userIds.includes(registered.userId)) this.unsubscribe(subscriber, namespace);
    }
  }

  /** Ends all subscriptions of a closed connection. */
  leave(subscriber: ConfigSubscriber): void {
    this.#left.add(subscriber);
    for (const [namespace, registered] of this.#connections.get(subscriber) ?? []) this.#end(namespace, registered);
    this.#connections.delete(subscriber);
  }

  async #begin(registered: Registered, resolved: ResolvedScope, caller: ConfigCaller, since?: number): Promise<number | null> {
    const { tenant, isOver, subscription: before } = registered;
    if (isOver) return null;
    // A live subscription has sent everything up to this revision. One that still catches up has not.
    if (before !== null && since === undefined) return before.isLive ? tenant.position : 0;
    return tenant.begin(resolved, caller, since, (subscription) => {
      if (registered.isOver) return false;
      if (before !== null) tenant.end(resolved.namespace, before);
      registered.subscription = subscription;
      return true;
    });
  }

  #enter({ subscriber, membership: { userId } }: ConfigCaller, namespace: string, tenant: TenantSubscriptions): Registered {
    const own = this.#connections.get(subscriber) ?? new Map<string, Registered>();
    let registered = own.get(namespace);
    if (registered === undefined) {
      if (own.size >= LIMITS.configSubscriptions) {
        throw new GatewayError(
          "INVALID_STATE",
          `The connection has reached the limit of ${LIMITS.configSubscriptions} subscriptions. End one first.`,
        );
      }
      registered = { tenant, userId, subscription: null, turn: Promise.resolve(), calls: 0, isOver: false };
      own.set(namespace, registered);
      this.#connections.set(subscriber, own);
    }
    return registered;
  }

  #end(namespace: string, registered: Registered): void {
    const { tenant, subscription } = registered;
    registered.isOver = true;
    if (subscription !== null) tenant.end(namespace, subscription);
    registered.subscription = null;
  }

  #forget(subscriber: ConfigSubscriber, namespace: string): void {
    const own = this.#connections.get(subscriber);
    own?.delete(namespace);
    if (own?.size === 0) this.#connections.delete(subscriber);
  }
}
