import { setTimeout as delay } from "node:timers/promises";
import type { Connection } from "../../../core/modules/integration.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { RejectedError } from "../conversations/channel.ts";
import { ConversationStore } from "../conversations/conversation-store.ts";
import type { Conversations } from "../conversations/conversations.ts";
import { type ConversationParts, openConversations, reportCall } from "../conversations/open-conversations.ts";
import { LinearApi, type LinearData } from "./linear-api.ts";
import { LinearChannel } from "./linear-channel.ts";
import { LinearFiles } from "./linear-files.ts";
import { ISSUE_FIELDS, type LinearIssue, messagesOf } from "./linear-issue.ts";

export const LINEAR = "linear";
/** URL of Linear's API. */
export const LINEAR_URL = "https://api.linear.app/graphql";

export interface LinearConnectionOptions {
  readonly parts: ConversationParts;
  readonly tenantId: string;
  readonly connection: Connection;
  readonly fetch: typeof fetch;
  /** Like `fetch`, with the limits for files. */
  readonly download: typeof fetch;
}

/** Intervals at which Linear is asked for changes, in ms: without webhooks, and with them, in case that one was lost. */
const POLL_MS = 60_000;
const RARE_POLL_MS = 15 * 60_000;
const RETRY_MS = 5000;
/** Time before a request from which it also asks for changes, in ms, because Linear may report them late. */
const OVERLAP_MS = 60_000;
/** Maximum time of an interruption after which changes are still handled, in ms. */
const MAX_GAP_MS = 24 * 60 * 60_000;

/** Changes that Linear is asked for: issues, and comments, which do not count as changes of their issue. */
const QUERIES = {
  issues: `query ($filter: IssueFilter, $after: String) {
    found: issues(filter: $filter, first: 50, after: $after) { nodes { id } pageInfo { hasNextPage endCursor } }
  }`,
  comments: `query ($filter: CommentFilter, $after: String) {
    found: comments(filter: $filter, first: 50, after: $after) { nodes { issue { id } } pageInfo { hasNextPage endCursor } }
  }`,
} as const;

/** Connection of a tenant to its workspace. */
export class LinearConnection {
  readonly #options: LinearConnectionOptions;
  readonly #closing = new AbortController();
  readonly #api: LinearApi;
  readonly #files: LinearFiles;
  readonly #conversations: Conversations;
  readonly #store: ConversationStore;
  /** Reads an issue once at a time, so that each of its comments becomes one message. */
  readonly #issues = new SerialQueue();
  readonly #over: Promise<void>;
  #userId: string | null = null;

  constructor(options: LinearConnectionOptions) {
    this.#options = options;
    const { parts, tenantId, connection, fetch, download } = options;
    const { settings, secrets } = connection;
    this.#api = new LinearApi(settings.url ?? LINEAR_URL, secrets.token ?? "", { fetch, signal: this.#closing.signal }, parts.now);
    this.#files = new LinearFiles(settings.url ?? LINEAR_URL, secrets.token ?? "", download);
    this.#store = new ConversationStore(parts.storage, tenantId, LINEAR);
    this.#conversations = openConversations(parts, {
      tenantId,
      name: LINEAR,
      settings,
      channel: new LinearChannel(tenantId, this.#api, this.#files, settings),
    });
    this.#over = this.#run().catch((error: unknown) => {
      if (!this.#closing.signal.aborted) parts.logger.error({ tenantId, error }, "the connection to Linear has ended");
    });
  }

  /** Signs the webhooks of Linear; undefined if there are none. */
  get signingSecret(): string | undefined {
    return this.#options.connection.secrets.signingSecret;
  }

  /** Reads an issue that has changed, and passes on what is new. */
  async look(issueId: string): Promise<void> {
    const { parts, tenantId, connection } = this.#options;
    await this.#issues.run(issueId, async () => {
      const userId = await this.#ownId();
      // The issue may have moved to a private team, where the gateway may be unable to read it.
      await this.#conversations.checkPrivacy(issueId);
      try {
        const query = `query ($id: String!) { issue(id: $id) { ${ISSUE_FIELDS} } }`;
        const { issue } = (await this.#api.ask(query, { id: issueId })) as { issue: LinearIssue };
        const trigger = { userId, label: connection.settings.label };
        const messages = messagesOf(issue, trigger, await this.#conversations.has(issueId), parts.now() - 2 * MAX_GAP_MS);
        await this.#conversations.receive(messages.map((message) => ({ ...message, files: this.#files.linkedIn(message.text) })));
      } catch (error) {
        // Somebody may have deleted the issue.
        if (!(error instanceof RejectedError)) throw error;
        reportCall(parts, tenantId, LINEAR, error);
      }
    });
  }

  /** Shows in issues what has happened in their sessions. */
  refresh(): void {
    void this.#conversations.refresh();
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#conversations.close();
    await this.#over;
  }

  async #run(): Promise<void> {
    const { parts, tenantId } = this.#options;
    const { signal } = this.#closing;
    await this.#conversations.open();
    while (!signal.aborted) {
      let waitMs = this.signingSecret === undefined ? POLL_MS : RARE_POLL_MS;
      try {
        await this.#poll();
        reportCall(parts, tenantId, LINEAR, null);
      } catch (error) {
        signal.throwIfAborted();
        reportCall(parts, tenantId, LINEAR, error);
        waitMs = RETRY_MS;
      }
      await delay(waitMs, undefined, { signal });
    }
  }

  /** Asks for the issues that have changed since the last time, and reads each. */
  async #poll(): Promise<void> {
    const now = this.#options.parts.now();
    const { label } = this.#options.connection.settings;
    const last = (await this.#store.askedUntil()) ?? now;
    const since = { gt: new Date(Math.max(last, now - MAX_GAP_MS) - OVERLAP_MS).toISOString() };
    const ours = {
      or: [{ assignee: { isMe: { eq: true } } }, ...(label === undefined ? [] : [{ labels: { some: { name: { eqIgnoreCase: label } } } }])],
    };
    const issues = await this.#found("issues", { updatedAt: since, ...ours });
    const comments = await this.#found("comments", { createdAt: since, issue: ours });
    const ids = [...issues.map(({ id }) => id), ...comments.map(({ issue }) => issue?.id)];
    for (const id of new Set(ids.filter((found) => found !== undefined))) await this.look(id);
    await this.#store.writeAskedUntil(now);
  }

  async #found(
    kind: keyof typeof QUERIES,
    filter: unknown,
  ): Promise<{ readonly id?: string; readonly issue?: { readonly id: string } | null }[]> {
    const nodes = [];
    for (let after: string | null = null; ;) {
      const { found }: LinearData = await this.#api.ask(QUERIES[kind], { filter, after });
      nodes.push(...found.nodes);
      if (!found.pageInfo.hasNextPage) return nodes;
      after = found.pageInfo.endCursor;
    }
  }

  /** Returns the ID of the user whose key the gateway has. */
  async #ownId(): Promise<string> {
    this.#userId ??= String((await this.#api.ask("{ viewer { id } }")).viewer.id);
    return this.#userId;
  }
}
