import type { Change } from "#concordance-client";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { ConfigCaller } from "../config-caller.ts";
import { compacted, inTime } from "../config-errors.ts";
import { readRevision } from "../namespace-reading.ts";
import type { ResolvedScope } from "../scopes.ts";
import type { StoreClient, StoreHistory } from "../store-connection.ts";
import { toGatewayError } from "../store-errors.ts";
import { CatchUp } from "./catch-up.ts";
import { Subscription } from "./subscription.ts";
import type { TenantWatch } from "./tenant-watch.ts";
import { WatchedNamespace } from "./watched-namespace.ts";

export interface TenantSubscriptionsOptions extends Pick<ModuleContext, "logger"> {
  readonly client: StoreClient;
  readonly reader: StoreHistory;
  readonly watch: () => TenantWatch;
}

/** Subscriptions of a tenant, all fed by its single watch. A subscription with `since` first reads the changes that it has missed. */
export class TenantSubscriptions {
  readonly #options: TenantSubscriptionsOptions;
  readonly #watched = new Map<string, WatchedNamespace>();

  constructor(options: TenantSubscriptionsOptions) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    return this.#watched.size === 0;
  }

  /** Revision after which existing subscriptions receive changes. */
  get position(): number {
    return this.#options.watch().position;
  }

  /** Sends a change to the subscriptions of its namespace. */
  take(change: Change): void {
    this.#watched.get(change.namespace)?.take(change);
  }

  /**
   * Starts a subscription.
   *
   * @param start the revision after which changes are sent. `first` sends all, or the current entries after a compaction.
   * @param claim called before the first change is sent; returns false if the subscription is no longer wanted
   * @returns the subscription, and the revision that `config/subscribe` promises; null if it is no longer wanted
   * @throws GatewayError COMPACTED, CONFIG_UNAVAILABLE
   */
  async begin(
    { namespace, target, readPermission }: ResolvedScope,
    { membership, subscriber }: ConfigCaller,
    start: number | "first" | undefined,
    claim: (subscription: Subscription) => boolean,
  ): Promise<number | null> {
    const { client } = this.#options;
    const watched = this.#watched.get(namespace) ?? new WatchedNamespace(client, namespace, target);
    this.#watched.set(namespace, watched);
    const subscription = new Subscription(subscriber, membership, readPermission);
    watched.subscriptions.add(subscription);
    try {
      await inTime(this.#options.watch().opened);
      await watched.seeded();
      const since = start === "first" ? 0 : start;
      const catchUp =
        start === "first" ? new CatchUp(this.#options, watched, subscription, 0) : await this.#missed(watched, subscription, since);
      const revision = Math.max(this.#options.watch().position, catchUp === null ? (since ?? 0) : 0);
      if (!claim(subscription)) {
        this.end(namespace, subscription);
        return null;
      }
      if (catchUp !== null) void catchUp.run(revision);
      else if (subscription.isRestarted) void new CatchUp(this.#options, watched, subscription, revision).run(revision);
      else subscription.goLive(revision);
      return revision;
    } catch (error) {
      this.end(namespace, subscription);
      throw toGatewayError(error);
    }
  }

  /** Ends a subscription. */
  end(namespace: string, subscription: Subscription): void {
    subscription.end();
    const watched = this.#watched.get(namespace);
    watched?.subscriptions.delete(subscription);
    if (watched?.subscriptions.size === 0) this.#watched.delete(namespace);
  }

  /** Sends the result of missed changes up to a revision to all subscriptions. Rejects with errors of the store's client. */
  async catchUp(revision: number): Promise<void> {
    for (const watched of [...this.#watched.values()]) await watched.catchUp(revision);
  }

  /** Returns the catch-up for a subscription; null if the watch will report all its changes. */
  async #missed(watched: WatchedNamespace, subscription: Subscription, since: number | undefined): Promise<CatchUp | null> {
    const { client, watch } = this.#options;
    if (since === undefined) return null;
    // The watch may lag slightly behind the caller's last read. A revision beyond the store's belongs to another store.
    if (since > watch().position && since > (await readRevision(client, watched.namespace))) throw compacted();
    if (since >= watch().position) return null;
    const catchUp = new CatchUp(this.#options, watched, subscription, since);
    await inTime(catchUp.begin());
    return catchUp;
  }
}
