import { Backoff } from "../../../../packages/async/backoff.ts";
import { type Channel, type PostContext, RejectedError } from "./channel.ts";
import type { ConversationStore } from "./conversation-store.ts";
import type { Post } from "./post.ts";
import type { Progress, ThreadPosts } from "./thread-posts.ts";

export interface ThreadWriterOptions {
  readonly channel: Channel;
  readonly store: Pick<ConversationStore, "posts" | "writePost">;
  readonly thread: string;
  readonly sessionId: string;
  readonly posts: ThreadPosts;
  /** Returns what posts need to be shown. */
  readonly contextOf: (post: Post) => Promise<PostContext>;
  /** See `PostContext`. */
  readonly url: string | null;
  /** Whether the connection to the service works. Called after each call. */
  readonly onCall: (error: unknown) => void;
  readonly signal: AbortSignal;
}

/** A message as the service has it. */
interface SentMessage {
  /** Null if it is not known whether the message was sent. */
  readonly id: string | null;
  /** Null if it is not known. */
  readonly content: string | null;
}

interface RenderedPost {
  readonly post: Post;
  readonly contents: readonly unknown[];
}

/** Delays before a call is repeated. */
const BACKOFF = { firstMs: 500, maxMs: 60_000 };

/**
 * Makes a thread show the posts of a session. Sends one message at a time, in their order, and always the newest state: while the service is
 * slow, changes replace each other. A message is recorded before it is sent, so that after a crash it is looked for instead of sent again.
 */
export class ThreadWriter {
  readonly #options: ThreadWriterOptions;
  readonly #sent = new Map<string, SentMessage>();
  readonly #rendered = new Map<string, RenderedPost>();
  #progress: Progress = "idle";

  constructor(options: ThreadWriterOptions) {
    this.#options = options;
  }

  /** Reads which messages were sent by an earlier process. */
  async open(): Promise<void> {
    const { store, sessionId } = this.#options;
    for (const [key, id] of await store.posts(sessionId)) this.#sent.set(key, { id, content: null });
  }

  /** Forgets the messages that are complete. */
  clear(): void {
    this.#sent.clear();
    this.#rendered.clear();
  }

  /**
   * Sends what the thread does not show yet. After a failure, the newest state is sent.
   *
   * @returns null if the thread shows everything, otherwise the time until a growing answer may be edited again, in ms
   * @throws the reason of the signal once it is aborted
   */
  async write(): Promise<number | null> {
    const { onCall, signal } = this.#options;
    const backoff = new Backoff(BACKOFF);
    for (;;) {
      signal.throwIfAborted();
      const call = await this.#next();
      if (call === null || typeof call === "number") return call;
      try {
        await call();
        onCall(null);
        backoff.reset();
      } catch (error) {
        signal.throwIfAborted();
        onCall(error);
        await backoff.wait({ signal });
      }
    }
  }

  /** Returns the next call to the service; see `write` for other results. */
  async #next(): Promise<(() => Promise<void>) | number | null> {
    const { posts, channel, thread, url } = this.#options;
    for (const [key, post] of posts.posts) {
      if (post.kind === "answer" && !post.isComplete) {
        if (channel.growth === null) continue;
        const waitMs = this.#sent.has(`${key}/0`) && this.#rendered.get(key)?.post !== post ? channel.growth.take() : 0;
        if (waitMs > 0) return waitMs;
      }
      for (const [index, content] of (await this.#render(key, post)).entries()) {
        const part = `${key}/${index}`;
        if (this.#sent.get(part)?.content !== JSON.stringify(content)) return () => this.#put(part, content);
      }
    }
    const { progress } = posts;
    if (channel.show === undefined || progress === this.#progress) return null;
    return async () => {
      await this.#unlessRejected(channel.show?.(thread, progress, url) ?? Promise.resolve());
      this.#progress = progress;
    };
  }

  async #render(key: string, post: Post): Promise<readonly unknown[]> {
    const known = this.#rendered.get(key);
    if (known?.post === post) return known.contents;
    const contents = this.#options.channel.render(post, await this.#options.contextOf(post));
    this.#rendered.set(key, { post, contents });
    return contents;
  }

  /** Sends a message, or edits it if it was sent. */
  async #put(part: string, content: unknown): Promise<void> {
    const { channel, store, thread, sessionId } = this.#options;
    const key = `${sessionId}/${part}`;
    const sent = this.#sent.get(part);
    if (sent === undefined) {
      await store.writePost(sessionId, part, null);
      this.#sent.set(part, { id: null, content: null });
    }
    const known = sent === undefined ? null : (sent.id ?? (await this.#unlessRejected(channel.find(thread, key))));
    const sending = known === null ? channel.send(thread, key, content) : channel.edit(thread, known, content).then(() => known);
    const id = (await this.#unlessRejected(sending)) ?? known;
    if (id !== null && sent?.id !== id) await store.writePost(sessionId, part, id);
    this.#sent.set(part, { id, content: JSON.stringify(content) });
  }

  /** Returns null if the service rejects a call: somebody may have deleted the message or the thread. What follows may still be shown. */
  async #unlessRejected<T>(call: Promise<T>): Promise<T | null> {
    try {
      return await call;
    } catch (error) {
      if (!(error instanceof RejectedError)) throw error;
      this.#options.onCall(error);
      return null;
    }
  }
}
