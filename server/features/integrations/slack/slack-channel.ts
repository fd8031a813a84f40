import { isRecord } from "../../../core/util/is-record.ts";
import {
  type Channel,
  type IncomingFile,
  type IncomingMessage,
  type Person,
  RejectedError,
  type ThreadHistory,
} from "../conversations/channel.ts";
import { Throttle } from "../conversations/throttle.ts";
import type { SlackApi } from "./slack-api.ts";
import { partsOf, type SlackText, textOf, writtenMessage } from "./slack-events.ts";
import type { SlackFiles } from "./slack-files.ts";
import { escaped, type SlackMessage, slackMessages } from "./slack-message.ts";

/** The bot, and the workspace that it belongs to. */
export interface SlackBot {
  readonly userId: string;
  readonly teamId: string;
}

/** Name of the metadata by which messages are found again. */
const EVENT_TYPE = "diminuendo_post";
/** Minimum time between two edits of an answer. Slack permits 50 a minute in a workspace. */
const GROWTH_MS = 1500;
/** Maximum number of messages of a thread that are read. */
const THREAD_MESSAGES = 200;
/** Maximum length of earlier messages that the agent gets, in characters. */
const EARLIER_TEXT = 20_000;
/** Time for which the profile of a person is remembered, in ms. */
const PROFILE_MS = 5 * 60_000;

/** Threads and direct messages in a workspace of Slack. */
export class SlackChannel implements Channel<SlackMessage> {
  readonly growth = new Throttle(GROWTH_MS);
  readonly render = slackMessages;
  readonly #api: SlackApi;
  readonly #bot: SlackBot;
  readonly #files: SlackFiles;
  readonly #people = new Map<string, { readonly person: Promise<Person>; readonly at: number }>();

  constructor(api: SlackApi, bot: SlackBot, files: SlackFiles) {
    this.#api = api;
    this.#bot = bot;
    this.#files = files;
  }

  read(file: IncomingFile): Promise<Buffer> {
    return this.#files.read(file);
  }

  async send(thread: string, key: string, { text, blocks }: SlackMessage): Promise<string> {
    const { channel, ts } = partsOf(thread);
    const metadata = { event_type: EVENT_TYPE, event_payload: { key } };
    const place = { channel, thread_ts: ts, unfurl_links: false, unfurl_media: false };
    return String((await this.#api.call("chat.postMessage", { ...place, text, blocks, metadata }))["ts"]);
  }

  async edit(thread: string, ts: string, { text, blocks }: SlackMessage): Promise<void> {
    await this.#api.call("chat.update", { channel: partsOf(thread).channel, ts, text, blocks });
  }

  async find(thread: string, key: string): Promise<string | null> {
    const found = (await this.#messages(thread)).find(({ metadata }) => {
      return isRecord(metadata) && isRecord(metadata["event_payload"]) && metadata["event_payload"]["key"] === key;
    });
    return found?.ts ?? null;
  }

  /** The address counts only if Slack has confirmed it, and if the person belongs to the workspace itself. */
  person(id: string): Promise<Person> {
    const known = this.#people.get(id);
    if (known !== undefined && performance.now() - known.at < PROFILE_MS) return known.person;
    const person = this.#person(id);
    this.#people.set(id, { person, at: performance.now() });
    person.catch(() => this.#people.delete(id));
    return person;
  }

  async notify(thread: string, personId: string, text: string, hasSession: boolean): Promise<void> {
    const { channel, ts } = partsOf(thread);
    // Slack shows no private message in a thread without answers.
    const place = hasSession ? { channel, thread_ts: ts } : { channel };
    await this.#api.call("chat.postEphemeral", { ...place, user: personId, text: escaped(text) });
  }

  async threadHistory({ thread, id }: IncomingMessage): Promise<ThreadHistory> {
    const { channel } = partsOf(thread);
    const own = partsOf(id).ts;
    const messages = await this.#messages(thread).catch((error: unknown) => {
      // Without the permission to read a channel, people can still talk to the agent there.
      if (error instanceof RejectedError) return [];
      throw error;
    });
    const others = messages.filter(({ ts }) => ts !== own);
    const isDirect = channel.startsWith("D");
    const after = others.filter(({ ts }) => ts > own).map((message) => writtenMessage(message, channel, this.#bot.userId, isDirect));
    const before = others.filter(({ ts, text }) => ts < own && text !== undefined && text !== "");
    return { before: await this.#asText(before), after: after.filter((message) => message !== null) };
  }

  async #asText(messages: readonly SlackText[]): Promise<string> {
    if (messages.length === 0) return "";
    const lines: string[] = [];
    for (const { user, text = "" } of messages) {
      const name = user === undefined ? "A program" : (await this.person(user)).name;
      lines.push(`${name}: ${textOf(text, this.#bot.userId)}`);
    }
    return `Earlier messages in this thread:\n\n${lines.join("\n").slice(-EARLIER_TEXT)}\n\n`;
  }

  async #messages(thread: string): Promise<(SlackText & { readonly metadata?: unknown })[]> {
    const { channel, ts } = partsOf(thread);
    const found: (SlackText & { readonly metadata?: unknown })[] = [];
    let cursor = "";
    do {
      const page = { channel, ts, limit: THREAD_MESSAGES, include_all_metadata: true, ...(cursor === "" ? {} : { cursor }) };
      const { messages, response_metadata: next } = await this.#api.call("conversations.replies", page);
      if (Array.isArray(messages)) found.push(...(messages as SlackText[]));
      cursor = isRecord(next) && typeof next["next_cursor"] === "string" ? next["next_cursor"] : "";
    } while (cursor !== "");
    return found;
  }

  async #person(id: string): Promise<Person> {
    const { user } = await this.#api.call("users.info", { user: id });
    if (!isRecord(user)) return { name: id, email: null };
    const profile = isRecord(user["profile"]) ? user["profile"] : {};
    const { email, display_name: displayName, real_name: realName } = profile;
    const isProven = user["is_email_confirmed"] === true && user["team_id"] === this.#bot.teamId && user["is_bot"] !== true;
    return { name: String(displayName || realName || user["name"] || id), email: isProven && typeof email === "string" ? email : null };
  }
}
