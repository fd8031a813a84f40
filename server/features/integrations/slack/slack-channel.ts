import { fieldsAt, textField } from "../../../core/util/objects.ts";
import {
  type Channel,
  FormatError,
  type IncomingFile,
  type IncomingMessage,
  type Person,
  RateError,
  type ReadFile,
  RejectedError,
  type ThreadHistory,
  Throttle,
} from "../conversations/channel.ts";
import { plainMessages } from "./plain-messages.ts";
import type { SlackFiles } from "./slack-api.ts";
import { type SlackApi, SlackError } from "./slack-api.ts";
import { fileOf, type SlackText } from "./slack-content.ts";
import { parseThreadId } from "./slack-events.ts";
import { historyOf } from "./slack-history.ts";
import { escaped } from "./slack-markup.ts";
import { type SlackMessage, slackMessages } from "./slack-message.ts";
import { isPublicThread } from "./slack-privacy.ts";
import { personOf, type SlackBot } from "./slack-workspace.ts";

/** Name of the metadata by which messages are found again. */
const EVENT_TYPE = "diminuendo_post";
/** Minimum time between two edits of an answer. Slack permits 50 a minute in a workspace. */
const GROWTH_MS = 1500;
/** Number of messages of a thread that are read with one call. */
const THREAD_MESSAGES = 200;
/** Keeps Slack from turning names such as `@here` into mentions, which it does by default when a message is edited. */
const VERBATIM = { parse: "none" };
const UNREAD = "(Earlier messages in this thread could not be read.)";
const UNREAD_SINCE = "(This thread could not be read. Programs may have posted messages, such as alerts, that you have not seen.)";
/** Longest time that a mention in a running session waits for the rate of Slack, in ms. */
const HISTORY_TIMEOUT_MS = 10_000;
/** Time for which the profile of a person is remembered, in ms. */
const PROFILE_MS = 5 * 60_000;

/** Threads and direct messages in a workspace of Slack. */
export class SlackChannel implements Channel<SlackMessage> {
  readonly growth = new Throttle(GROWTH_MS);
  readonly render: Channel<SlackMessage>["render"] = (post, context) => slackMessages(this.#tenantId, post, context);
  readonly plain = plainMessages;
  readonly #tenantId: string;
  readonly #api: SlackApi;
  readonly #bot: SlackBot;
  readonly #files: SlackFiles;
  readonly #people = new Map<string, { readonly person: Promise<Person>; readonly at: number }>();
  /** By thread, the time of the first message that has reached the agent without those before it. */
  readonly #unreadAt = new Map<string, string>();

  constructor(tenantId: string, api: SlackApi, bot: SlackBot, files: SlackFiles) {
    this.#tenantId = tenantId;
    this.#api = api;
    this.#bot = bot;
    this.#files = files;
  }

  async read(named: IncomingFile): Promise<ReadFile> {
    const file = named.id === undefined ? named : (fileOf((await this.#api.call("files.info", { file: named.id }))["file"]) ?? named);
    return { name: file.name, mimeType: file.mimeType, content: await this.#files.read(file) };
  }

  async send(thread: string, key: string, message: SlackMessage): Promise<string> {
    const { channel, ts } = parseThreadId(thread);
    const metadata = { event_type: EVENT_TYPE, event_payload: { key } };
    const fields = { channel, thread_ts: ts, metadata, unfurl_links: false, unfurl_media: false, mrkdwn: false, ...VERBATIM };
    const sent = await withFallback(message, (text, blocks) =>
      this.#api.call("chat.postMessage", { ...fields, text, ...(blocks.length === 0 ? {} : { blocks }) }),
    );
    return String(sent["ts"]);
  }

  async edit(thread: string, ts: string, message: SlackMessage): Promise<void> {
    const fields = { channel: parseThreadId(thread).channel, ts, ...VERBATIM };
    // An empty list removes the blocks that the message had.
    await withFallback(message, (text, blocks) => this.#api.call("chat.update", { ...fields, text, blocks }, 0));
  }

  async find(thread: string, key: string): Promise<string | null> {
    const found = (await this.#messages(thread, Infinity)).find(({ metadata }) => fieldsAt(metadata, "event_payload")["key"] === key);
    return found?.ts ?? null;
  }

  isPublic(thread: string): Promise<boolean> {
    return isPublicThread(this.#api, thread);
  }

  person(id: string): Promise<Person> {
    const known = this.#people.get(id);
    if (known !== undefined && performance.now() - known.at < PROFILE_MS) return known.person;
    const person = this.#person(id);
    this.#people.set(id, { person, at: performance.now() });
    person.catch(() => this.#people.delete(id));
    return person;
  }

  async notify(thread: string, personId: string, text: string, hasSession: boolean): Promise<void> {
    const { channel, ts } = parseThreadId(thread);
    // Slack shows no private message in a thread without answers.
    const place = hasSession ? { channel, thread_ts: ts } : { channel };
    await this.#api.call("chat.postEphemeral", { ...place, user: personId, text: escaped(text), ...VERBATIM });
  }

  async threadHistory(message: IncomingMessage, isFirst: boolean): Promise<ThreadHistory> {
    const { thread, id, markup } = message;
    if (!isFirst && thread.startsWith("D")) return { before: "", after: [] };
    const isReply = id !== thread;
    const unreadAt = this.#unreadAt.get(thread);
    const options = { botId: this.#bot.userId, isFirst, unreadAt, person: (user: string) => this.person(user) };
    // A message waits without a limit only if it cannot be understood without the others.
    const isNeeded = markup !== undefined || (isFirst && isReply);
    const timeoutMs = isNeeded ? Infinity : isReply ? HISTORY_TIMEOUT_MS : 0;
    try {
      const history = await historyOf(message, await this.#messages(thread, timeoutMs), options);
      if ((history.addressee ?? "agent") === "agent") this.#unreadAt.delete(thread);
      return history;
    } catch (error) {
      // Without the permission to read a channel, people can still talk to the agent there.
      const isForbidden = error instanceof RejectedError || (error instanceof SlackError && error.code === "missing_scope");
      if (!isForbidden && !(error instanceof RateError)) throw error;
      const history = await historyOf(message, [], options);
      if (!isReply) return history;
      if (!isForbidden) this.#unreadAt.set(thread, unreadAt ?? parseThreadId(id).ts);
      return { ...history, before: isFirst ? UNREAD : UNREAD_SINCE };
    }
  }

  async #messages(thread: string, timeoutMs: number): Promise<SlackText[]> {
    const { channel, ts } = parseThreadId(thread);
    // Each page begins with the first message of the thread.
    const found = new Map<string, SlackText>();
    let cursor = "";
    do {
      const page = { channel, ts, limit: THREAD_MESSAGES, include_all_metadata: true, ...(cursor === "" ? {} : { cursor }) };
      const { messages, response_metadata: next } = await this.#api.call("conversations.replies", page, timeoutMs);
      for (const message of messages as SlackText[]) found.set(message.ts, message);
      cursor = textField(next, "next_cursor") ?? "";
    } while (cursor !== "");
    return [...found.values()].sort((left, right) => (left.ts < right.ts ? -1 : 1));
  }

  async #person(id: string): Promise<Person> {
    try {
      return personOf(id, (await this.#api.call("users.info", { user: id }))["user"], this.#bot);
    } catch (error) {
      // Slack hides some people of other companies.
      if (error instanceof RejectedError) return personOf(id, undefined, this.#bot);
      throw error;
    }
  }
}

/** Sends a message. If Slack rejects even the blocks of a plain one, sends its text alone. */
async function withFallback<T>(
  { text, blocks, withoutBlocks }: SlackMessage,
  call: (text: string, blocks: SlackMessage["blocks"]) => Promise<T>,
): Promise<T> {
  try {
    return await call(text, blocks);
  } catch (error) {
    if (!(error instanceof FormatError) || withoutBlocks === undefined) throw error;
    return call(withoutBlocks, []);
  }
}
