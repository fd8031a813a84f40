import { isRecord } from "../../../core/util/is-record.ts";
import { parsedJson } from "../../../core/util/parsed-json.ts";
import type { IncomingFile, IncomingMessage } from "../conversations/channel.ts";

/** A message in a conversation of Slack, as events and `conversations.replies` have it. */
export interface SlackText {
  readonly ts: string;
  readonly thread_ts?: string;
  readonly user?: string;
  readonly bot_id?: string;
  readonly subtype?: string;
  readonly text?: string;
  readonly files?: readonly unknown[];
}

/** A button that somebody has clicked. */
export interface SlackChoice {
  readonly thread: string;
  readonly author: string;
  readonly requestId: string;
  readonly index: number;
}

/** Prefix of the IDs of buttons that answer a request. */
export const CHOICE = "choice-";
/** Kinds of messages that people write. All others are about changes, or by programs. */
const WRITTEN = new Set<string | undefined>([undefined, "file_share", "thread_broadcast"]);
const REFERENCE = /<([^<>|]+)(?:\|([^<>]*))?>/g;

/** Returns the ID of a thread: its channel, and the time of its first message, which identifies it there. */
export function threadOf(channel: string, ts: string): string {
  return `${channel}:${ts}`;
}

/** Returns the channel of a thread, and the time of its first message. */
export function partsOf(thread: string): { channel: string; ts: string } {
  const [channel = "", ts = ""] = thread.split(":");
  return { channel, ts };
}

/**
 * Reads a message for the bot. Slack reports a mention twice, by events of two types: the ID of the message is the same. Pure.
 *
 * @param botId user ID of the bot
 * @returns null for everything else
 */
export function messageOf(event: unknown, botId: string): IncomingMessage | null {
  if (!isRecord(event) || (event["type"] !== "message" && event["type"] !== "app_mention")) return null;
  const { channel, channel_type: channelType } = event;
  if (typeof channel !== "string" || typeof event["ts"] !== "string") return null;
  return writtenMessage(event as unknown as SlackText, channel, botId, channelType === "im");
}

/** Like `messageOf`, for a message of a known channel. @param isDirect whether only the bot and one person are in the channel */
export function writtenMessage(message: SlackText, channel: string, botId: string, isDirect: boolean): IncomingMessage | null {
  const { ts, thread_ts: threadTs = ts, user, bot_id: program, subtype, text = "" } = message;
  if (typeof user !== "string" || user === botId || program !== undefined || !WRITTEN.has(subtype)) return null;
  const files = filesOf(message);
  const prompt = textOf(text, botId) || files.map(({ name }) => name).join(", ");
  const starts = isDirect || text.includes(`<@${botId}`);
  const thread = threadOf(channel, threadTs);
  return prompt === ""
    ? null
    : { id: `${channel}:${ts}`, thread, author: user, text: prompt, starts, ...(files.length === 0 ? {} : { files }) };
}

function filesOf({ files = [] }: SlackText): IncomingFile[] {
  return files
    .filter(isRecord)
    .flatMap(({ name, mimetype: mimeType, url_private: url }) =>
      typeof url === "string" ? { name: String(name ?? "file"), mimeType: String(mimeType ?? "application/octet-stream"), url } : [],
    );
}

/** Reads a click on a button of a request. Pure. @returns null for everything else */
export function choiceOf(payload: unknown): SlackChoice | null {
  if (!isRecord(payload) || payload["type"] !== "block_actions") return null;
  const { user, channel, message, actions } = payload;
  const action: unknown = Array.isArray(actions) ? actions[0] : undefined;
  if (!isRecord(user) || !isRecord(channel) || !isRecord(message) || !isRecord(action)) return null;
  if (!String(action["action_id"]).startsWith(CHOICE)) return null;
  const value: unknown = parsedJson(String(action["value"]));
  if (!Array.isArray(value) || typeof value[0] !== "string" || typeof value[1] !== "number") return null;
  const thread = threadOf(String(channel["id"]), String(message["thread_ts"] ?? message["ts"]));
  return { thread, author: String(user["id"]), requestId: value[0], index: value[1] };
}

/** Converts the markup of a message to text, without the mention of the bot. Pure. */
export function textOf(text: string, botId: string): string {
  const plain = text.replace(REFERENCE, (_all, target: string, label: string | undefined) =>
    target === `@${botId}` ? "" : referenceText(target, label),
  );
  return plain.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&").trim();
}

/** Returns a reference to a person, a channel, a group or an address as people see it. */
function referenceText(target: string, label: string | undefined): string {
  const name = label ?? target.slice(1);
  if (target.startsWith("@") || target.startsWith("#")) return `${target.slice(0, 1)}${name}`;
  if (target.startsWith("!")) return label ?? `@${name}`;
  return label === undefined || label === target ? target : `${label} (${target})`;
}
