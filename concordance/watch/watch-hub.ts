import { LIMITS } from "../../generated/concordance/limits.ts";
import { compacted } from "../errors.ts";
import type { Change } from "../store/change.ts";
import type { KvMachine } from "../store/kv-machine.ts";
import { textFrame } from "../wire/text-frame.ts";
import { type Subscriber, Subscription } from "./subscription.ts";

/** Subscriptions and waiting requests for one namespace prefix. */
interface Group {
  readonly namespace: string;
  readonly subscriptions: Set<Subscription>;
  /** Requests that wait for the next change only. */
  readonly waiters: Set<() => void>;
  /** Time of the last notification by `performance.now()`, and the number of changes at that time. */
  sentAt: number;
  sentCount: number;
}

/** Number of changes after which a quiet subscription receives the current revision. Well below the number of changes kept. */
const PROGRESS_CHANGES = LIMITS.changeLogChanges / 4;

/**
 * Sends every change to the subscriptions of its namespace: exactly once, in order and without gaps. A subscription that is
 * behind reads from the change log until it is up to date. Then it receives changes as they are applied.
 */
export class WatchHub {
  readonly #machine: () => KvMachine;
  readonly #clusterId: string;
  readonly #groups = new Map<string, Group>();
  readonly #bySubscriber = new Map<Subscriber, Map<string, Subscription>>();
  /** Subscribers whose connection has ended. Their calls may still be running. */
  readonly #removed = new WeakSet<Subscriber>();
  readonly #timer: NodeJS.Timeout;
  /** Revision up to which live subscriptions have received all changes. */
  #revision: number;
  #count = 0;
  #checkedCount = 0;

  constructor(machine: () => KvMachine, clusterId: string) {
    this.#machine = machine;
    this.#clusterId = clusterId;
    this.#revision = machine().revision;
    // Runs often enough to keep the progress interval approximately.
    this.#timer = setInterval(() => this.#sendProgress(), LIMITS.watchProgress / 4).unref();
  }

  get subscriptions(): number {
    let count = 0;
    for (const { subscriptions } of this.#groups.values()) count += subscriptions.size;
    return count;
  }

  subscriptionsOf(subscriber: Subscriber): number {
    return this.#bySubscriber.get(subscriber)?.size ?? 0;
  }

  isSubscribed(subscriber: Subscriber, namespace: string): boolean {
    return this.#bySubscriber.get(subscriber)?.has(namespace) ?? false;
  }

  /**
   * Subscribes to changes after `since`, or to new changes if it is null. Missed changes are sent first. Nothing is sent within
   * the current turn of the event loop. Replaces an earlier subscription of the same subscriber to the same namespace.
   *
   * @returns the current revision of the store
   * @throws ConcordanceError COMPACTED
   */
  subscribe(subscriber: Subscriber, namespace: string, since: number | null): number {
    const machine = this.#machine();
    const { revision, compactedTo } = machine;
    if (since !== null && (since < compactedTo || since > revision)) throw compacted(compactedTo, this.#clusterId);
    if (this.#removed.has(subscriber)) return revision;
    this.unsubscribe(subscriber, namespace);
    const subscription = new Subscription(this.#machine, subscriber, namespace, since ?? revision);
    this.#group(namespace).subscriptions.add(subscription);
    const own = this.#bySubscriber.get(subscriber) ?? new Map<string, Subscription>();
    own.set(namespace, subscription);
    this.#bySubscriber.set(subscriber, own);
    setImmediate(() => subscription.catchUp());
    return revision;
  }

  /** Returns false if there was no such subscription. */
  unsubscribe(subscriber: Subscriber, namespace: string): boolean {
    const own = this.#bySubscriber.get(subscriber);
    const subscription = own?.get(namespace);
    if (own === undefined || subscription === undefined) return false;
    own.delete(namespace);
    this.#remove(subscription);
    return true;
  }

  /** Ends all subscriptions of a subscriber. It cannot subscribe again. */
  removeSubscriber(subscriber: Subscriber): void {
    this.#removed.add(subscriber);
    for (const subscription of this.#bySubscriber.get(subscriber)?.values() ?? []) this.#remove(subscription);
    this.#bySubscriber.delete(subscriber);
  }

  /** Resolves at the next change in a namespace or below it, after a timeout, or when the request is closed. */
  nextChange(namespace: string, withinMs: number, closed: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const group = this.#group(namespace);
      const done = () => {
        clearTimeout(timer);
        closed.removeEventListener("abort", done);
        group.waiters.delete(done);
        this.#dropIfEmpty(group);
        resolve();
      };
      const timer = setTimeout(done, withinMs);
      closed.addEventListener("abort", done);
      group.waiters.add(done);
      if (closed.aborted) done();
    });
  }

  /** Publishes changes that were just applied. */
  publish(changes: readonly Change[]): void {
    this.#revision = this.#machine().revision;
    this.#count += changes.length;
    if (this.#groups.size === 0) return;
    for (const change of changes) {
      const { namespace } = change;
      for (let end = namespace.indexOf("/"); end !== -1; end = namespace.indexOf("/", end + 1))
        this.#publishTo(namespace.slice(0, end), change);
      this.#publishTo(namespace, change);
    }
    if (this.#count - this.#checkedCount >= PROGRESS_CHANGES / 4) {
      this.#checkedCount = this.#count;
      this.#sendProgress();
    }
  }

  /**
   * Called when the state was replaced by a later one. Subscriptions read the changes in between from its change log, if it has
   * them.
   */
  onStateReplaced(): void {
    for (const { subscriptions, waiters } of this.#groups.values()) {
      for (const subscription of subscriptions) subscription.resumeFromLog(this.#revision);
      for (const wake of [...waiters]) wake();
    }
    this.#revision = this.#machine().revision;
  }

  close(): void {
    clearInterval(this.#timer);
    for (const { waiters } of [...this.#groups.values()]) for (const wake of [...waiters]) wake();
  }

  #publishTo(prefix: string, change: Change): void {
    const group = this.#groups.get(prefix);
    if (group === undefined) return;
    group.sentAt = performance.now();
    group.sentCount = this.#count;
    for (const wake of [...group.waiters]) wake();
    let frame: Buffer | null = null;
    for (const subscription of group.subscriptions) {
      if (!subscription.isLive) continue;
      frame ??= textFrame(subscription.encodeChange(change));
      subscription.subscriber.send(frame);
    }
  }

  /**
   * Sends the current revision to quiet subscriptions. Otherwise their last revision would eventually be compacted, and they
   * could not resume.
   */
  #sendProgress(): void {
    const now = performance.now();
    for (const group of this.#groups.values()) {
      if (now - group.sentAt < LIMITS.watchProgress && this.#count - group.sentCount < PROGRESS_CHANGES) continue;
      group.sentAt = now;
      group.sentCount = this.#count;
      for (const subscription of group.subscriptions) subscription.sendProgress(this.#revision);
    }
  }

  #group(namespace: string): Group {
    let group = this.#groups.get(namespace);
    if (group === undefined) {
      group = { namespace, subscriptions: new Set(), waiters: new Set(), sentAt: performance.now(), sentCount: this.#count };
      this.#groups.set(namespace, group);
    }
    return group;
  }

  #remove(subscription: Subscription): void {
    subscription.end();
    const group = this.#groups.get(subscription.namespace);
    group?.subscriptions.delete(subscription);
    if (group !== undefined) this.#dropIfEmpty(group);
  }

  #dropIfEmpty({ namespace, subscriptions, waiters }: Group): void {
    if (subscriptions.size === 0 && waiters.size === 0) this.#groups.delete(namespace);
  }
}
