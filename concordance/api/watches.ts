import { LIMITS } from "../../generated/concordance/limits.ts";
import type { WatchMethods, WatchSubscribeReceived, WatchUnsubscribeReceived } from "../../generated/concordance/method-handlers.ts";
import type { ChangesListInput } from "../../generated/concordance/operations.ts";
import type { StoredChangePage } from "../../generated/concordance/stored-types.ts";
import type { Subscribed, Unsubscribed } from "../../generated/concordance/types.ts";
import { ConcordanceError, compacted } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";
import type { Subscriber } from "../watch/subscription.ts";
import type { WatchHub } from "../watch/watch-hub.ts";
import { becomeReadable, reachState } from "./reach-state.ts";

type WatchedNode = Pick<ConcordanceNode, "machine" | "cluster" | "isReadable" | "startedAt" | "confirmRead">;

/** Subscriptions on `/stream`, and the change log over REST. */
export class Watches implements WatchMethods<Subscriber> {
  readonly #node: WatchedNode;
  readonly #hub: WatchHub;
  /** Ends of the last call of each subscriber for each namespace. Removed when no call is pending. */
  readonly #pending = new WeakMap<Subscriber, Map<string, Promise<void>>>();

  constructor(node: WatchedNode, hub: WatchHub) {
    this.#node = node;
    this.#hub = hub;
  }

  readonly subscribe = ({ namespace, sinceRevision, clusterId }: WatchSubscribeReceived, subscriber: Subscriber): Promise<Subscribed> => {
    return this.#inOrder(subscriber, namespace, this.#reach(sinceRevision ?? 0, clusterId), () => {
      const isNew = !this.#hub.isSubscribed(subscriber, namespace);
      if (isNew && this.#hub.subscriptionsOf(subscriber) >= LIMITS.subscriptionsPerConnection) {
        throw new ConcordanceError(
          "TOO_MANY_SUBSCRIPTIONS",
          `A connection is limited to ${LIMITS.subscriptionsPerConnection} subscriptions. Open another connection, or watch a parent namespace.`,
        );
      }
      return { revision: this.#hub.subscribe(subscriber, namespace, sinceRevision ?? null), clusterId: this.#node.cluster };
    });
  };

  readonly unsubscribe = ({ namespace }: WatchUnsubscribeReceived, subscriber: Subscriber): Promise<Unsubscribed> => {
    return this.#inOrder(subscriber, namespace, Promise.resolve(), () => ({ unsubscribed: this.#hub.unsubscribe(subscriber, namespace) }));
  };

  /**
   * Returns a page of the change log. If it is empty, waits up to `waitMs` for a change.
   *
   * @throws ConcordanceError COMPACTED, and the errors of `#reach`
   */
  async changes({ namespace, since, clusterId, limit, waitMs }: ChangesListInput, closed: AbortSignal): Promise<StoredChangePage> {
    const deadline = performance.now() + waitMs;
    await this.#reach(since, clusterId);
    const page = this.#page(since, namespace, limit);
    const remainingMs = deadline - performance.now();
    if (page.changes.length > 0 || remainingMs <= 0) return page;
    await this.#hub.nextChange(namespace, remainingMs, closed);
    return this.#page(page.revision, namespace, limit);
  }

  /**
   * Waits until this node is readable and has reached a revision that the client has received from another node. Also returns if no node
   * has reached it, which means that it belongs to another store.
   *
   * @param clusterId cluster that the revision comes from, if known
   * @throws ConcordanceError COMPACTED if it is another cluster; NO_LEADER if this cannot be found out in time; STORAGE_FAILED;
   *   SHUTTING_DOWN
   */
  async #reach(revision: number, clusterId = this.#node.cluster): Promise<void> {
    if (clusterId !== this.#node.cluster) throw compacted(this.#node.machine.compactedTo, this.#node.cluster);
    if (!this.#node.isReadable) await becomeReadable(this.#node);
    await reachState(this.#node, () => revision <= this.#node.machine.revision);
  }

  /**
   * Executes a call when `ready` has resolved and the subscriber's earlier calls for the namespace have ended. Otherwise, a
   * subscription that waits could begin after the call that ends it.
   */
  #inOrder<Result>(subscriber: Subscriber, namespace: string, ready: Promise<void>, call: () => Result): Promise<Result> {
    const pending = this.#pending.get(subscriber) ?? new Map<string, Promise<void>>();
    this.#pending.set(subscriber, pending);
    const previous = pending.get(namespace);
    const result = Promise.all([ready, previous]).then(call);
    const ended: Promise<void> = Promise.allSettled([previous, result]).then(() => {
      if (pending.get(namespace) === ended) pending.delete(namespace);
    });
    pending.set(namespace, ended);
    return result;
  }

  #page(since: number, namespace: string, limit: number): StoredChangePage {
    const answer = this.#node.machine.changesSince(since, { namespace, limit, valueLength: LIMITS.pageBytes });
    if (answer.kind === "compacted") throw compacted(answer.compactedTo, this.#node.cluster);
    return { changes: [...answer.changes], revision: answer.revision, clusterId: this.#node.cluster };
  }
}
