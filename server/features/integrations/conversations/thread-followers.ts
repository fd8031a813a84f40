import type { EventSource, ReplayedLog } from "../../../../packages/event-log/replay.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { UnattendedProposals } from "../../../repositories/pull-requests/unattended-proposals.ts";
import type { BackgroundSessions } from "../../../sessions/api/background/background-sessions.ts";
import { RemoteLog } from "../../../sessions/api/background/remote-log.ts";
import type { OwnerCalls } from "../../../sessions/directory/owner-calls.ts";
import type { Broadcaster } from "../../../sessions/log/broadcaster.ts";
import type { Channel } from "./channel.ts";
import type { Conversation, ConversationStore } from "./conversation-store.ts";
import type { Participants } from "./participants.ts";
import type { Post } from "./post.ts";
import { SessionFollower } from "./session-follower.ts";
import { ThreadDelivery } from "./thread-delivery.ts";
import { ThreadPosts } from "./thread-posts.ts";
import { ThreadWriter } from "./thread-writer.ts";

export interface ThreadFollowersOptions {
  readonly tenantId: string;
  readonly channel: Channel;
  readonly store: ConversationStore;
  readonly participants: Pick<Participants, "nameOf" | "mayShowTo">;
  readonly owners: Pick<OwnerCalls, "reach" | "isCluster">;
  readonly background: Pick<BackgroundSessions, "summary" | "awaitEvents">;
  /** Null unless the integration permits pull requests. */
  readonly proposals: UnattendedProposals | null;
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly events: EventSource;
  /** URL of the gateway; null if it is not known. */
  readonly publicUrl: string | null;
  /** See `ThreadPosts`. */
  readonly isFromThread: (clientTurnId: string | undefined) => boolean;
  readonly onCall: (error: unknown) => void;
  readonly logger: Logger;
}

/** The log of a session, and the source of its new events. */
interface FollowedLog extends Pick<ThreadFollowersOptions, "broadcaster"> {
  readonly log: ReplayedLog;
}

/** Makes threads show their sessions, while these have something new. */
export class ThreadFollowers {
  readonly #options: ThreadFollowersOptions;
  readonly #closing = new AbortController();
  /** Sessions that are followed. The value shows whether to look again at the end, because there may be more events by then. */
  readonly #followed = new Map<string, boolean>();
  readonly #running = new Set<Promise<void>>();
  /** Last entry of the journal that was read; null before `open`. */
  #reached: number | null = null;
  #isReading = false;
  #isDue = false;

  constructor(options: ThreadFollowersOptions) {
    this.#options = options;
  }

  /** Follows the sessions whose threads do not show everything that an earlier process has left. */
  async open(): Promise<void> {
    const { store } = this.#options;
    this.#reached = await store.newestEntry();
    for (const conversation of await store.behind()) this.follow(conversation);
  }

  /** Follows the sessions that the journal of the tenant has new entries about. */
  async refresh(): Promise<void> {
    this.#isDue = true;
    if (this.#isReading || this.#reached === null) return;
    this.#isReading = true;
    try {
      while (this.#isDue) {
        this.#isDue = false;
        const newest = await this.#options.store.newestEntry();
        for (const conversation of await this.#options.store.changed(this.#reached, newest)) this.follow(conversation);
        this.#reached = newest;
      }
    } finally {
      this.#isReading = false;
    }
  }

  /** Makes a thread show its session until no turn is open. */
  follow({ sessionId, thread }: Pick<Conversation, "sessionId" | "thread">): void {
    if (this.#closing.signal.aborted) return;
    if (this.#followed.has(sessionId)) {
      this.#followed.set(sessionId, true);
      return;
    }
    this.#followed.set(sessionId, false);
    const running = this.#follow(thread)
      .catch((error: unknown) => {
        if (!this.#closing.signal.aborted) this.#options.logger.warn({ sessionId, error }, "showing a session in a thread failed");
      })
      .finally(() => {
        this.#running.delete(running);
        const isDue = this.#followed.get(sessionId) === true;
        this.#followed.delete(sessionId);
        if (isDue) this.follow({ sessionId, thread });
      });
    this.#running.add(running);
  }

  /** Stops. What threads do not show yet follows after the next start. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all(this.#running);
  }

  async #follow(thread: string): Promise<void> {
    const { tenantId, channel, store, events, background, publicUrl, isFromThread, onCall, logger } = this.#options;
    const { signal } = this.#closing;
    // Nobody else changes it meanwhile.
    const conversation = await store.ofThread(thread);
    if (conversation === null) return;
    const { sessionId } = conversation;
    const { log, broadcaster } = await this.#logOf(sessionId);
    const posts = new ThreadPosts(isFromThread);
    const url = publicUrl === null ? null : `${publicUrl.replace(/\/$/, "")}/s/${sessionId}`;
    const contextOf = async (post: Post) => ({ author: await this.#authorOf(post), url });
    const recipient = await store.recipientOf(sessionId);
    const mayShow = () => this.#options.participants.mayShowTo(recipient);
    const writer = new ThreadWriter({ channel, store, thread, sessionId, posts, mayShow, contextOf, url, onCall, signal });
    // A direct message is private, and so is its work.
    const proposals = recipient === null ? this.#options.proposals : null;
    const key = { tenantId, sessionId };
    const delivery = new ThreadDelivery({ key, posts, background, proposals, logger, signal }, await store.deliveryState(sessionId));
    await new SessionFollower({ broadcaster, events, store, posts, writer, delivery, signal }).follow(log, conversation);
  }

  #logOf(sessionId: string): Promise<FollowedLog> {
    const { tenantId, owners, background: sessions, broadcaster, events } = this.#options;
    const { signal } = this.#closing;
    const key = { tenantId, sessionId };
    const logger = this.#options.logger.child({ sessionId });
    const remote = async () => {
      const { committedSeq } = await sessions.summary(key, signal);
      const log = new RemoteLog({ key, committedSeq, sessions, events, logger });
      return { log, broadcaster: log };
    };
    // In a cluster, the session may move while it is followed.
    return owners.reach<FollowedLog>(key, signal, async ({ log }) => (owners.isCluster ? remote() : { log, broadcaster }), remote);
  }

  /** Returns the name of the member who has sent a prompt or answered a request; null if nobody has. */
  async #authorOf(post: Post): Promise<string | null> {
    const userId = post.kind === "prompt" ? post.userId : post.kind === "request" ? post.outcome?.userId : undefined;
    return userId === undefined || userId === BY_GATEWAY.actor ? null : this.#options.participants.nameOf(userId);
  }
}
