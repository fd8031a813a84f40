import { setTimeout as delay } from "node:timers/promises";
import type { WebSocket } from "ws";
import type { Connection } from "../../../core/modules/integration.ts";
import { isRecord } from "../../../core/util/objects.ts";
import type { Conversations } from "../conversations/conversations.ts";
import { type ConversationParts, openConversations, reportCall } from "../conversations/open-conversations.ts";
import { SlackApi, SlackFiles } from "./slack-api.ts";
import { threadId, toClick, toIncomingMessage } from "./slack-events.ts";
import { restrictedChannel } from "./slack-privacy.ts";
import { isForBot, type SlackBot } from "./slack-workspace.ts";
import { receiveBySocket } from "./socket-mode.ts";

export const SLACK = "slack";
/** URL of Slack's Web API. */
export const SLACK_URL = "https://slack.com/api";

export interface SlackConnectionOptions {
  readonly parts: ConversationParts;
  readonly tenantId: string;
  readonly connection: Connection;
  readonly fetch: typeof fetch;
  /** Private networks in which Slack may be. */
  readonly networks: readonly string[];
  readonly connect: (url: string) => Promise<WebSocket>;
}

/** Delay before Slack is asked again who the bot is, in ms. */
const RETRY_MS = 5000;

/** Connection of a tenant to its workspace. */
export class SlackConnection {
  readonly #options: SlackConnectionOptions;
  readonly #closing = new AbortController();
  readonly #over: Promise<void>;
  #open: { readonly bot: SlackBot; readonly conversations: Conversations } | null = null;

  constructor(options: SlackConnectionOptions) {
    this.#options = options;
    this.#over = this.#run().catch((error: unknown) => {
      if (!this.#closing.signal.aborted)
        options.parts.logger.error({ tenantId: options.tenantId, error }, "the connection to Slack has ended");
    });
  }

  /** Signs the requests of Slack; undefined if there are none. */
  get signingSecret(): string | undefined {
    return this.#options.connection.secrets.signingSecret;
  }

  /**
   * Handles an event or a click. Resolves when it is stored.
   *
   * @param type `events_api` or `interactive`
   * @throws Error if it has to be sent again
   */
  async receive(type: string, payload: unknown): Promise<void> {
    const open = this.#open;
    if (open === null) throw new Error("The connection to Slack is not open yet.");
    const { bot, conversations } = open;
    if (!isRecord(payload)) return;
    if (type === "events_api") {
      if (!isForBot(payload, bot)) return;
      const channel = restrictedChannel(payload["event"]);
      if (channel !== null) await conversations.restrict(threadId(channel, ""));
      const message = toIncomingMessage(payload["event"], bot.userId);
      if (message !== null) await conversations.receive([message]);
      return;
    }
    // A click in a shared channel may name any workspace. What counts is its thread, and who the person is.
    const click = toClick(payload);
    if (click === null) return;
    // Slack shows an error to people after 3 s, and does not send clicks again.
    if ("turnId" in click) void conversations.stop(click.thread, click.author, click.turnId);
    else void conversations.choose(click.thread, click.author, click.requestId, click.index);
  }

  /** Shows in threads what has happened in their sessions. */
  refresh(): void {
    void this.#open?.conversations.refresh();
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#open?.conversations.close();
    await this.#over;
  }

  async #run(): Promise<void> {
    const { parts, tenantId, connection, fetch, connect, networks } = this.#options;
    const { settings, secrets } = connection;
    const { signal } = this.#closing;
    const url = settings.url ?? SLACK_URL;
    const api = new SlackApi(url, secrets.token ?? "", { fetch, signal });
    const bot = await this.#identify(api);
    // Loads the Markdown parser only where it is needed.
    const { SlackChannel } = await import("./slack-channel.ts");
    signal.throwIfAborted();
    const channel = new SlackChannel(tenantId, api, bot, new SlackFiles(url, secrets.token ?? "", networks));
    const conversations = openConversations(parts, { tenantId, name: SLACK, settings, channel });
    this.#open = { bot, conversations };
    await conversations.open();
    if (secrets.appToken === undefined) return;
    await receiveBySocket({
      api: new SlackApi(url, secrets.appToken, { fetch, signal }),
      connect,
      receive: (type, payload) => this.receive(type, payload),
      onState: (error) => reportCall(parts, tenantId, SLACK, error),
      signal,
    });
  }

  async #identify(api: SlackApi): Promise<SlackBot> {
    const { parts, tenantId } = this.#options;
    const { signal } = this.#closing;
    for (;;) {
      try {
        return await botOf(api);
      } catch (error) {
        signal.throwIfAborted();
        reportCall(parts, tenantId, SLACK, error);
      }
      await delay(RETRY_MS, undefined, { signal });
    }
  }
}

/** Asks Slack whose token the API uses. */
export async function botOf(api: SlackApi): Promise<SlackBot & { readonly account: string }> {
  const { user_id: userId, team_id: teamId, enterprise_id: enterpriseId, user, team } = await api.call("auth.test");
  return {
    userId: String(userId),
    teamId: String(teamId),
    enterpriseId: typeof enterpriseId === "string" && enterpriseId !== "" ? enterpriseId : null,
    account: `${String(user)} in ${String(team)} (${String(teamId)})`,
  };
}
