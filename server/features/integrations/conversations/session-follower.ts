import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import type { Committed } from "../../../../packages/event-log/event-log.ts";
import { type EventSource, Replay, type ReplayedLog, type ReplaySink } from "../../../../packages/event-log/replay.ts";
import { payloads } from "../../../../packages/event-log/text-frame.ts";
import type { Broadcaster, Subscriber } from "../../../sessions/log/broadcaster.ts";
import type { Conversation, ConversationStore } from "./conversation-store.ts";
import type { ThreadDelivery } from "./thread-delivery.ts";
import type { ThreadPosts } from "./thread-posts.ts";
import type { ThreadWriter } from "./thread-writer.ts";

export interface SessionFollowerOptions {
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly events: EventSource;
  readonly store: Pick<ConversationStore, "shown">;
  readonly posts: ThreadPosts;
  readonly writer: ThreadWriter;
  readonly delivery: ThreadDelivery;
  readonly signal: AbortSignal;
}

/** Reads the log of a session from where its thread ends, and makes the thread show it until no turn is open and nothing is left to send. */
export class SessionFollower implements Subscriber, ReplaySink {
  readonly #options: SessionFollowerOptions;
  /** Last event that was read. */
  #position = 0;
  #change = Promise.withResolvers<void>();
  #isDeleted = false;
  #replay: Replay | null = null;

  constructor(options: SessionFollowerOptions) {
    this.#options = options;
  }

  /**
   * Follows a session. Resolves when the thread shows everything, or when the session is deleted.
   *
   * @throws the reason of the signal once it is aborted; Error if the log cannot be read
   */
  async follow(log: ReplayedLog, { shownSeq }: Conversation): Promise<void> {
    const { broadcaster, events, writer, signal } = this.#options;
    // A log that was restored from a backup may be shorter.
    this.#position = Math.min(shownSeq, log.committedSeq);
    this.#replay = new Replay(events, this, log, this.#position);
    broadcaster.joinLog(log.id, this);
    const onAbort = () => this.#wake();
    signal.addEventListener("abort", onAbort);
    try {
      await writer.open();
      await this.#replay.run(log.committedSeq);
      while (!this.#isDeleted && !(await this.#isShown(log))) signal.throwIfAborted();
    } finally {
      signal.removeEventListener("abort", onAbort);
      broadcaster.leaveLog(log.id, this);
      this.#replay.cancel();
    }
  }

  deliverEvents(committed: Committed): void {
    this.#replay?.deliver(committed);
  }

  deliverMessage(): void {
    // Threads show events of the log only.
  }

  flush(): void {
    // Nothing is buffered.
  }

  leave(): void {
    this.#isDeleted = true;
    this.#wake();
  }

  write(frames: Buffer, lastSeq: number): void {
    for (const json of payloads(frames)) this.#options.posts.apply(JSON.parse(json) as DurableEvent);
    this.#position = lastSeq;
    this.#wake();
  }

  async drained(): Promise<void> {
    // Posts hold no more than the turn that is open.
  }

  synced(): void {
    // `follow` waits for the end of the replay.
  }

  #wake(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }

  /** Sends what is new. Returns whether the thread shows the whole log; otherwise waits for the next change. */
  async #isShown(log: ReplayedLog): Promise<boolean> {
    const { posts, writer, delivery, store } = this.#options;
    const changed = this.#change.promise;
    let waitMs = await writer.write();
    if (waitMs === null && posts.isSettled) {
      await delivery.settle();
      waitMs = await writer.write();
    }
    if (waitMs !== null) {
      const timer = setTimeout(() => this.#wake(), waitMs);
      await changed;
      clearTimeout(timer);
      return false;
    }
    if (posts.isSettled && changed === this.#change.promise) {
      const seq = this.#position;
      posts.clear();
      writer.clear();
      await store.shown(log.id, seq, delivery.state);
      // No event can be committed between this check and the end of the subscription.
      if (this.#position === seq && log.committedSeq <= seq) return true;
    }
    if (changed === this.#change.promise) await changed;
    return false;
  }
}
