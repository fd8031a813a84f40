import { Backoff } from "../../../../packages/async/backoff.ts";
import { type Channel, FormatError, type PostContext, RateError, RejectedError } from "./channel.ts";
import type { ConversationStore } from "./conversation-store.ts";
import type { Post } from "./post.ts";
import type { Progress, ThreadPosts } from "./thread-posts.ts";

export interface ThreadWriterOptions {
  readonly channel: Channel;
  readonly store: Pick<ConversationStore, "posts" | "writePost">;
  readonly thread: string;
  readonly sessionId: string;
  readonly posts: ThreadPosts;
  /** Whether the readers of the thread still have access to the session. Otherwise posts are skipped. */
  readonly mayShow: () => Promise<boolean>;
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

/** A message that a thread has to show. */
interface Part {
  readonly key: string;
  readonly content: unknown;
  /** Whether the channel has plain messages to take its place. */
  readonly isFormatted: boolean;
}

type ServiceCall = () => Promise<void>;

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
  /** Contents whose formatting the service has rejected, by the key of their message. */
  readonly #rejected = new Map<string, string>();
  /** Time before which the service accepts no edits. */
  #editsAt = 0;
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
    this.#rejected.clear();
  }

  /**
   * Sends what the thread does not show yet. After a failure, the newest state is sent.
   *
   * @returns null if the thread shows everything, otherwise the time until a message may be edited again, in ms
   * @throws the reason of the signal once it is aborted
   */
  async write(): Promise<number | null> {
    const { mayShow, onCall, signal } = this.#options;
    const backoff = new Backoff(BACKOFF);
    for (;;) {
      signal.throwIfAborted();
      const call = await this.#next();
      if (call === null || typeof call === "number") return call;
      if (!(await mayShow())) return null;
      try {
        await call();
        onCall(null);
        backoff.reset();
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof RateError) {
          this.#editsAt = performance.now() + error.waitMs;
          continue;
        }
        onCall(error);
        await backoff.wait({ signal });
      }
    }
  }

  /** Returns the next call to the service; see `write` for other results. */
  async #next(): Promise<ServiceCall | number | null> {
    const { posts, channel, thread, url } = this.#options;
    let waitMs: number | null = null;
    for (const [key, post] of posts.posts) {
      const call = await this.#nextOf(key, post);
      if (typeof call === "function") return call;
      // An edit that has to wait does not hold up the posts below it.
      if (call !== null) waitMs = Math.min(call, waitMs ?? call);
    }
    if (waitMs !== null) return waitMs;
    const { progress } = posts;
    if (channel.show === undefined || progress === this.#progress) return null;
    return async () => {
      await this.#unlessRejected(channel.show?.(thread, progress, url) ?? Promise.resolve());
      this.#progress = progress;
    };
  }

  /** Like `#next`, for one post. */
  async #nextOf(key: string, post: Post): Promise<ServiceCall | number | null> {
    const { growth } = this.#options.channel;
    const isGrowing = post.kind === "answer" && !post.isComplete;
    const pauseMs = this.#editsAt - performance.now();
    if (isGrowing) {
      if (growth === null) return null;
      const isChanged = this.#sent.has(`${key}/0`) && this.#rendered.get(key)?.post !== post;
      const waitMs = !isChanged ? 0 : pauseMs > 0 ? pauseMs : growth.take();
      if (waitMs > 0) return waitMs;
    }
    const contents = await this.#render(key, post);
    const parts = contents.flatMap((content, index) => this.#partsOf(`${key}/${index}`, content, isGrowing));
    const due = parts.find((part) => this.#sent.get(part.key)?.content !== JSON.stringify(part.content));
    if (due === undefined) return null;
    return pauseMs > 0 && this.#sent.has(due.key) ? pauseMs : () => this.#put(due);
  }

  /** Returns a message, or the plain ones that take its place. The formatting gets another chance when the post is complete and has one message. */
  #partsOf(key: string, content: unknown, isGrowing: boolean): Part[] {
    const { channel } = this.#options;
    const keyOf = (index: number) => (index === 0 ? key : `${key}.${index}`);
    let count = 1;
    while (this.#sent.has(keyOf(count))) count++;
    const rejected = this.#rejected.get(key);
    const isPlain = count > 1 || (rejected !== undefined && (isGrowing || rejected === JSON.stringify(content)));
    if (channel.plain === undefined || !isPlain) return [{ key, content, isFormatted: channel.plain !== undefined }];
    return channel.plain(content, count).map((plain, index) => ({ key: keyOf(index), content: plain, isFormatted: false }));
  }

  async #render(key: string, post: Post): Promise<readonly unknown[]> {
    const known = this.#rendered.get(key);
    if (known?.post === post) return known.contents;
    const contents = await this.#options.channel.render(post, await this.#options.contextOf(post));
    this.#rendered.set(key, { post, contents });
    return contents;
  }

  /** Sends a message, or edits it if it was sent. */
  async #put({ key: part, content, isFormatted }: Part): Promise<void> {
    const { channel, store, thread, sessionId } = this.#options;
    const key = `${sessionId}/${part}`;
    const sent = this.#sent.get(part);
    if (sent === undefined) {
      await store.writePost(sessionId, part, null);
      this.#sent.set(part, { id: null, content: null });
    }
    const known = sent === undefined ? null : (sent.id ?? (await this.#unlessRejected(channel.find(thread, key))));
    const sending = known === null ? channel.send(thread, key, content) : channel.edit(thread, known, content).then(() => known);
    const failure: unknown = await sending.then(() => null).catch((error: unknown) => error);
    if (isFormatted && failure instanceof FormatError) {
      this.#options.onCall(failure);
      this.#rejected.set(part, JSON.stringify(content));
      // It is certain that nothing was sent, so the plain message need not be looked for.
      if (known === null) this.#sent.delete(part);
      return;
    }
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
