import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ConfigCaller, ConfigSubscriber } from "../config-caller.ts";
import type { ResolvedScope } from "../scopes.ts";
import { AGAIN_MS } from "./catch-up.ts";
import type { Subscription } from "./subscription.ts";
import type { TenantSubscriptions } from "./tenant-subscriptions.ts";

/** Subscription of a connection to one namespace. */
interface Registered {
  readonly userId: string;
  /** Null until it is established. */
  established: { readonly tenant: TenantSubscriptions; readonly subscription: Subscription } | null;
  /** The call that was confirmed before the store existed, until the subscription is established. */
  deferred: { readonly resolved: ResolvedScope; readonly caller: ConfigCaller } | null;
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
    const registered = this.#enter(caller, namespace);
    registered.calls += 1;
    const call = registered.turn.then(() => this.#begin(registered, tenant, resolved, caller, since));
    registered.turn = call.catch(() => undefined);
    try {
      return await call;
    } finally {
      registered.calls -= 1;
      const { calls, established, deferred, isOver } = registered;
      if (calls === 0 && established === null && deferred === null && !isOver) this.#forget(subscriber, namespace);
    }
  }

  /** Like `subscribe`, for a store that does not exist yet. After `startDeferred`, the connection gets every change from the first on. */
  defer(resolved: ResolvedScope, caller: ConfigCaller): 0 | null {
    if (this.#left.has(caller.subscriber)) return null;
    this.#enter(caller, resolved.namespace).deferred = { resolved, caller };
    return 0;
  }

  /** Establishes the deferred subscriptions. Retries each until it succeeds or ends, because its call can no longer fail. */
  startDeferred(tenantOf: (tenantId: string) => Promise<TenantSubscriptions>, logger: Logger): void {
    const start = async (registered: Registered) => {
      while (registered.deferred !== null) {
        const { resolved, caller } = registered.deferred;
        try {
          const tenant = await tenantOf(caller.membership.tenantId);
          if (!registered.isOver) await this.subscribe(tenant, resolved, caller);
        } catch (error) {
          logger.warn({ error }, "failed to start a subscription, retrying");
          await delay(AGAIN_MS, undefined, { ref: false });
        }
      }
    };
    for (const own of this.#connections.values()) for (const registered of own.values()) void start(registered);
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

  async #begin(
    registered: Registered,
    tenant: TenantSubscriptions,
    resolved: ResolvedScope,
    caller: ConfigCaller,
    since?: number,
  ): Promise<number | null> {
    const { isOver, established: before } = registered;
    if (isOver) return null;
    // A live subscription has sent everything up to this revision. One that still catches up has not.
    if (before !== null && since === undefined) return before.subscription.isLive ? before.tenant.position : 0;
    const start = since ?? (registered.deferred === null ? undefined : "first");
    const revision = await tenant.begin(resolved, caller, start, (subscription) => {
      if (registered.isOver) return false;
      before?.tenant.end(resolved.namespace, before.subscription);
      registered.established = { tenant, subscription };
      registered.deferred = null;
      return true;
    });
    return start === "first" && revision !== null ? 0 : revision;
  }

  #enter({ subscriber, membership: { userId } }: ConfigCaller, namespace: string): Registered {
    const own = this.#connections.get(subscriber) ?? new Map<string, Registered>();
    let registered = own.get(namespace);
    if (registered === undefined) {
      if (own.size >= LIMITS.configSubscriptions) {
        throw new GatewayError(
          "INVALID_STATE",
          `The connection has reached the limit of ${LIMITS.configSubscriptions} subscriptions. End one first.`,
        );
      }
      registered = { userId, established: null, deferred: null, turn: Promise.resolve(), calls: 0, isOver: false };
      own.set(namespace, registered);
      this.#connections.set(subscriber, own);
    }
    return registered;
  }

  #end(namespace: string, registered: Registered): void {
    const { established } = registered;
    registered.isOver = true;
    established?.tenant.end(namespace, established.subscription);
    registered.established = null;
    registered.deferred = null;
  }

  #forget(subscriber: ConfigSubscriber, namespace: string): void {
    const own = this.#connections.get(subscriber);
    own?.delete(namespace);
    if (own?.size === 0) this.#connections.delete(subscriber);
  }
}
