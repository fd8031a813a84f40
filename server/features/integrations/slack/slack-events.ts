import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import type { IncomingMessage } from "../conversations/channel.ts";
import { isByProgram, messageContent, type SlackText } from "./slack-content.ts";
import { mentionsOf } from "./slack-markup.ts";

/** A button that somebody has clicked: a choice of a request, or the one that stops a turn. */
export type SlackClick = { readonly thread: string; readonly author: string } & (
  | { readonly requestId: string; readonly index: number }
  | { readonly turnId: string }
);

/** Prefix of the IDs of buttons that answer a request. */
export const CHOICE = "choice-";
/** ID of the button that stops a turn. */
export const STOP = "stop";
/** Kinds of messages that people write. All others are about changes, or by programs. */
const WRITTEN = new Set<string | undefined>([undefined, "file_share", "thread_broadcast", "me_message"]);
const ONLY_MENTION = "(You were mentioned without any further text.)";

/** Returns the ID of a thread: its channel, and the time of its first message, which identifies it there. */
export function threadId(channel: string, ts: string): string {
  return `${channel}:${ts}`;
}

/** Returns the channel of a thread, and the time of its first message. */
export function parseThreadId(thread: string): { channel: string; ts: string } {
  const [channel = "", ts = ""] = thread.split(":");
  return { channel, ts };
}

/**
 * Reads a message for the bot. Slack reports a mention twice, by events of two types: the ID of the message is the same. Pure.
 *
 * @param botId user ID of the bot
 * @returns null for everything else
 */
export function toIncomingMessage(event: unknown, botId: string): IncomingMessage | null {
  if (!isRecord(event) || (event["type"] !== "message" && event["type"] !== "app_mention")) return null;
  const { channel, channel_type: channelType } = event;
  if (typeof channel !== "string" || typeof event["ts"] !== "string") return null;
  return writtenMessage(event as unknown as SlackText, channel, botId, channelType === "im" || channel.startsWith("D"));
}

/** Like `toIncomingMessage`, for a message of a known channel. @param isDirect whether only the bot and one person are in the channel */
export function writtenMessage(message: SlackText, channel: string, botId: string, isDirect: boolean): IncomingMessage | null {
  const { ts, thread_ts: threadTs = ts, user: author = "", subtype, text: markup } = message;
  if (author === botId || isByProgram(message) || !WRITTEN.has(subtype)) return null;
  const { hasBot, isLeading } = mentionsOf(markup, botId);
  const starts = isDirect || hasBot;
  // It begins with the name of somebody else.
  if (!starts && isLeading) return null;
  const content = messageContent(message, botId);
  const { files } = content;
  const text = content.text || files.map(({ name }) => name).join(", ") || (hasBot && threadTs !== ts ? ONLY_MENTION : "");
  if (text === "") return null;
  return {
    ...{ id: `${channel}:${ts}`, thread: threadId(channel, threadTs), author, text, starts },
    ...(files.length === 0 ? {} : { files }),
    ...(isDirect ? { isDirect } : {}),
    ...(starts ? {} : { markup: typeof markup === "string" ? markup : "" }),
  };
}

/** Reads a click on a button. Pure. @returns null for everything else */
export function toClick(payload: unknown): SlackClick | null {
  if (!isRecord(payload) || payload["type"] !== "block_actions") return null;
  const { user, channel, message, actions } = payload;
  const action: unknown = Array.isArray(actions) ? actions[0] : undefined;
  if (!isRecord(user) || !isRecord(channel) || !isRecord(message) || !isRecord(action)) return null;
  const place = { thread: threadId(String(channel["id"]), String(message["thread_ts"] ?? message["ts"])), author: String(user["id"]) };
  const { action_id: id, value } = action;
  if (typeof value !== "string") return null;
  if (id === STOP) return { ...place, turnId: value };
  const choice: unknown = String(id).startsWith(CHOICE) ? parsedJson(value) : null;
  if (!Array.isArray(choice) || typeof choice[0] !== "string" || typeof choice[1] !== "number") return null;
  return { ...place, requestId: choice[0], index: choice[1] };
}
