import { ResumeCursor } from "../generated/resume-cursor.ts";
import type { ConfigUpdate } from "../generated/types.ts";
import { EventQueue } from "../shared/event-queue.ts";

/**
 * A subscription to the changes of a scope. It yields each change exactly once, including across reconnects. A loop over it ends
 * when the subscription or the client is closed. It throws a ConfigError if the gateway rejects the subscription: `COMPACTED` means
 * that missed changes are no longer available, so list the scope again. Changes are kept in memory until the loop reads them.
 */
export interface ConfigSubscription extends AsyncIterableIterator<ConfigUpdate> {
  /** Resolves when the subscription is active: it delivers every later change. Rejects if it ends before. */
  readonly opened: Promise<void>;
  /** Resolves when the subscription was closed. Rejects with the error that ended it, which may come from `onUpdate`. */
  readonly ended: Promise<void>;
  /** Closes the subscription and discards unread changes. */
  close(): void;
}

/** A function called with each change. The next call waits until a returned promise settles. */
export type OnUpdate = (update: ConfigUpdate) => unknown;

/** One of the client's subscriptions. Several may share a subscription at the gateway. */
export class SubscriptionHandle implements ConfigSubscription {
  readonly opened: Promise<void>;
  readonly ended: Promise<void>;
  readonly #cursor: ResumeCursor;
  readonly #queue: EventQueue<ConfigUpdate>;
  readonly #opened = Promise.withResolvers<void>();
  readonly #ended = Promise.withResolvers<void>();
  readonly #onClose: (handle: SubscriptionHandle) => void;
  /** Changes received before the start revision is known; null once it is known. */
  #early: ConfigUpdate[] | null;
  #stage: "idle" | "requested" | "live" = "idle";
  #isOver = false;

  /**
   * @param since null to start with the subscription
   * @param onClose called when the subscription ends
   */
  constructor(since: number | null, onUpdate: OnUpdate | undefined, onClose: (handle: SubscriptionHandle) => void) {
    this.#cursor = new ResumeCursor(since);
    this.#early = since === null ? [] : null;
    this.#onClose = onClose;
    this.#queue = new EventQueue(() => this.end(null));
    this.opened = this.#opened.promise;
    // Callers need not await these promises: loops report errors as well, and with `onUpdate` so does `ended`.
    this.opened.catch(() => undefined);
    this.#ended.promise.catch(() => undefined);
    this.ended = onUpdate === undefined ? this.#ended.promise : this.#each(onUpdate);
  }

  /** The revision after which changes are needed; null to start with the subscription. */
  get since(): number | null {
    return this.#cursor.since;
  }

  /** Whether the subscription is active on the current connection. */
  get isLive(): boolean {
    return this.#stage === "live";
  }

  next(): Promise<IteratorResult<ConfigUpdate>> {
    return this.#queue.next();
  }

  return(): Promise<IteratorResult<ConfigUpdate>> {
    return this.#queue.return();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  close(): void {
    void this.#queue.return();
  }

  /** The gateway no longer sends changes. */
  suspended(): void {
    this.#stage = "idle";
    if (this.#early !== null) this.#early = [];
  }

  /** A subscription was requested. The gateway repeats changes that were received already. */
  requested(): void {
    this.#stage = "requested";
    this.#cursor.restarted();
  }

  /** The gateway has confirmed the subscription. @param revision the gateway sends the changes after this revision */
  confirmed(revision: number): void {
    this.#stage = "live";
    this.#cursor.confirmed(revision);
    const early = this.#early ?? [];
    this.#early = null;
    for (const update of early) this.take(update);
    this.#opened.resolve();
  }

  /** The gateway has sent every change up to a revision. */
  reached(revision: number): void {
    if (this.#stage === "live") this.#cursor.reached(revision);
  }

  /** Handles a change of the scope. Changes before the subscription was requested are for others. */
  take(update: ConfigUpdate): void {
    if (this.#isOver || this.#stage === "idle") return;
    if (this.#early !== null) this.#early.push(update);
    else if (this.#cursor.take(update.revision)) this.#queue.push(update);
  }

  /** Ends the subscription. @param error the reason; null if the caller closed it */
  end(error: Error | null): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#queue.end(error);
    this.#opened.reject(error ?? new Error("The subscription was closed before it was active."));
    if (error === null) this.#ended.resolve();
    else this.#ended.reject(error);
    this.#onClose(this);
  }

  async #each(onUpdate: OnUpdate): Promise<void> {
    for await (const update of this) await onUpdate(update);
  }
}
