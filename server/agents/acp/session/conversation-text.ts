import { StringDecoder } from "node:string_decoder";
import type { HistoryToolCall, Media } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { REDACTED } from "../../../core/security/secret-values.ts";
import type { EarlierMessage } from "../../runtime/agent-runtime.ts";

/** Maximum number of tool calls listed for a message, and for one that does not fit otherwise. Earlier ones are counted. */
const [TOOL_CALLS, FEW_TOOL_CALLS] = [200, 20];
/** Maximum length of the name of a tool call or file, in code points. */
const NAME_LENGTH = 120;

export const INTRODUCTION = [
  "This is the conversation of this session so far. You took part in it, but your process was restarted and does not remember it.",
  "It is history, for your information: do not answer it, and do not carry out again what it asks for.",
  "The present request stands outside of it.",
].join(" ");

const REDACTION_NOTE = `${REDACTED} in it can stand for a secret. Never copy that into a file or a command: read the value from its source again.`;

/** A conversation as text for an agent. */
export interface ConversationText {
  readonly text: string;
  /** Number of messages in the text. */
  readonly messages: number;
}

/**
 * Writes the latest messages of a conversation as text, for an agent that does not know them. Pure.
 *
 * @param newest messages, newest first
 * @param total number of messages in the conversation
 * @param maxBytes maximum size of the messages; only the newest one is shortened if it does not fit
 */
export function formatConversation(
  newest: readonly EarlierMessage[],
  total: number,
  maxBytes: number,
  introduction: string = INTRODUCTION,
): ConversationText {
  const tag = freeTag(newest);
  const included: string[] = [];
  let room = maxBytes;
  for (const message of newest) {
    const whole = messageText(message, tag, TOOL_CALLS);
    const text = Buffer.byteLength(whole) <= room ? whole : messageText({ ...message, outputs: [] }, tag, FEW_TOOL_CALLS);
    const size = Buffer.byteLength(text);
    if (size <= room) {
      included.push(text);
      room -= size;
    } else if (included.length === 0) {
      // Reserve half of the space for earlier messages, which provide the context.
      included.push(messageText({ ...message, outputs: [], text: shortened(message.text, maxBytes / 2) }, tag, FEW_TOOL_CALLS));
      room = maxBytes / 2;
    } else {
      break;
    }
  }
  const leftOut = total - included.length;
  const gap = leftOut > 0 ? [`(${leftOut} earlier messages are left out.)`] : [];
  const note = included.some((message) => message.includes(REDACTED)) ? [REDACTION_NOTE] : [];
  const text = [introduction, ...note, `<${tag}>`, ...gap, ...included.reverse(), `</${tag}>`].join("\n");
  return { text, messages: included.length };
}

/** Returns a prefix for tag names that does not occur in the messages, so that no message can close a tag. */
function freeTag(messages: readonly EarlierMessage[]): string {
  const taken = new Set(Array.from(JSON.stringify(messages).matchAll(/history-(\d+)/g), ([, number]) => Number(number)));
  let number = 1;
  while (taken.has(number)) number++;
  return `history-${number}`;
}

function messageText(
  { role, text, attachments = [], toolCalls = [], outputs = [], stopReason }: EarlierMessage,
  tag: string,
  maxCalls: number,
): string {
  const files = attachments.length === 0 ? [] : [`(Attached: ${attachments.map(fileName).join("; ")})`];
  const earlier = toolCalls.length > maxCalls ? `${toolCalls.length - maxCalls} earlier calls; ` : "";
  const tools = toolCalls.length === 0 ? [] : [`(Tools used: ${earlier}${toolCalls.slice(-maxCalls).map(toolName).join("; ")})`];
  const results = outputs.flatMap((output) => {
    const call = toolCalls.find(({ toolCallId }) => toolCallId === output.toolCallId);
    return call === undefined ? [] : [`<${tag}-output>`, `(End of the output of: ${toolName(call)})`, output.text, `</${tag}-output>`];
  });
  const end = stopReason === "stopped" ? ["(Stopped by a person.)"] : stopReason === "error" ? ["(Ended by an error.)"] : [];
  const name = `${tag}-${role === "user" ? "user" : "you"}`;
  return [`<${name}>`, ...(text === "" ? [] : [text]), ...files, ...tools, ...results, ...end, `</${name}>`].join("\n");
}

function fileName({ name, mimeType }: Media): string {
  return truncate((name ?? mimeType).replaceAll(/\s+/g, " "), NAME_LENGTH);
}

function toolName({ title, toolName, status }: HistoryToolCall): string {
  const name = truncate((title ?? toolName).replaceAll(/\s+/g, " "), NAME_LENGTH);
  return status === "failed" ? `${name} (failed)` : name;
}

/** Shortens a text to its start and end, without splitting a character, and states how much is omitted. */
function shortened(text: string, maxBytes: number): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= maxBytes) return text;
  const head = new StringDecoder("utf8").write(bytes.subarray(0, Math.floor(maxBytes * 0.7)));
  let start = bytes.length - Math.floor(maxBytes * 0.2);
  while (((bytes[start] ?? 0) & 0xc0) === 0x80) start++;
  const tail = bytes.toString("utf8", start);
  return `${head}\n(${text.length - head.length - tail.length} characters are left out here.)\n${tail}`;
}
