import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { Backoff } from "../../../../packages/async/backoff.ts";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import { markdownWithoutMentions, withoutCommands } from "../../../core/markdown/without-mentions.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { toGatewayError } from "../../../core/request/report-error.ts";
import { shortened } from "../../../core/util/text.ts";
import type { UnattendedProposals } from "../../../repositories/pull-requests/unattended-proposals.ts";
import type { BackgroundSessions } from "../../../sessions/api/background/background-sessions.ts";
import type { SessionKey } from "../../../sessions/directory/owner-calls.ts";
import type { DeliveryState } from "./conversation-store.ts";
import type { FinishedTurn, ThreadPosts } from "./thread-posts.ts";

interface ThreadDeliveryOptions {
  readonly key: SessionKey;
  readonly posts: ThreadPosts;
  readonly background: Pick<BackgroundSessions, "summary">;
  /** Null if only people may publish the work. */
  readonly proposals: UnattendedProposals | null;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

/** Few attempts, because the thread shows nothing new meanwhile. */
const ATTEMPTS = 4;
const BACKOFF = { firstMs: 1000, maxMs: 4000 };

/** Turns finished work into a pull request, and adds the outcome to the posts of its thread. After a crash, each step can be repeated. */
export class ThreadDelivery {
  readonly #options: ThreadDeliveryOptions;
  #state: DeliveryState;
  #attempted: FinishedTurn | null = null;
  #hasFailed = false;

  constructor(options: ThreadDeliveryOptions, state: DeliveryState) {
    this.#options = options;
    this.#state = state;
  }

  /** The state to store once the thread shows all posts. */
  get state(): DeliveryState {
    const { userId } = this.#options.posts;
    return { ...this.#state, ...(userId !== null && { userId }) };
  }

  /** Delivers the last turn, and links a new pull request, whoever has opened it. Call it while no turn is open. */
  async settle(): Promise<void> {
    const { key, posts, background, proposals, signal } = this.#options;
    const { finished } = posts;
    if (proposals !== null && finished !== null && finished !== this.#attempted) {
      this.#attempted = finished;
      this.#hasFailed = !(await this.#deliver(proposals, finished));
    }
    const { hasRepository, openPullRequest: open } = await background.summary(key, signal);
    if (posts.finished !== finished) return;
    const isNew = open !== undefined && open.url !== this.#state.url;
    if (isNew) {
      const markdown = `[Pull request #${open.number}](${open.url.replace(/[\\()]/g, "\\$&")}) is open.`;
      posts.add(`pull-request/${open.number}`, { kind: "answer", markdown, isComplete: true, activity: null });
      this.#state = { ...this.#state, url: open.url };
    }
    const hasResult = !hasRepository || (open !== undefined && !this.#hasFailed);
    if (isNew || (posts.progress === "done" && hasResult)) posts.markReady();
  }

  /** Returns whether nothing is left to deliver. Leaves the work to a turn that begins meanwhile. */
  async #deliver(proposals: UnattendedProposals, turn: FinishedTurn): Promise<boolean> {
    const { posts, logger, signal } = this.#options;
    const backoff = new Backoff(BACKOFF);
    for (let attempt = 1; posts.finished === turn; attempt++) {
      try {
        await untilAborted(this.#propose(proposals, turn), signal);
        return true;
      } catch (error) {
        signal.throwIfAborted();
        if (posts.finished !== turn) break;
        const { code, message } = toGatewayError(error, () => logger);
        if (attempt === ATTEMPTS || !(ERROR_CODES[code].retryable || code === "TURN_IN_PROGRESS")) {
          posts.add(`${turn.turnId}/delivery`, { kind: "note", text: `Delivering the changes as a pull request failed: ${message}` });
          break;
        }
      }
      await backoff.wait({ signal });
    }
    return false;
  }

  async #propose(proposals: UnattendedProposals, { turnId, finalText }: FinishedTurn): Promise<void> {
    const { key, posts, background, signal } = this.#options;
    const { name, createdBy, hasRepository, readers } = await background.summary(key, signal);
    // A pull request would publish the name and the answer of a private session.
    if (!hasRepository || readers !== null) return;
    const title = shortened(withoutCommands(name), SCALARS.GithubTitle.maxLength);
    const work = { ...key, userId: this.state.userId ?? createdBy, correlationId: turnId, title };
    const commit = await proposals.commit(work, signal);
    if (commit === null || commit === this.#state.commit) return;
    // Removing mentions at most doubles the length.
    const body = await markdownWithoutMentions(key.tenantId, shortened(finalText, Math.floor(SCALARS.GithubText.maxLength / 2)));
    // A change of the settings closes the connection, and may have withdrawn the permission.
    signal.throwIfAborted();
    const url = await proposals.propose({ ...work, commit, body, keepsText: true }, signal);
    if (url === this.#state.url) posts.add(`${turnId}/delivery`, { kind: "note", text: "The pull request has the latest changes." });
    this.#state = { ...this.#state, commit };
  }
}
