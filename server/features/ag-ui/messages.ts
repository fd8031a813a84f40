import { createHash } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AgUiRun, DurableEvent } from "../../../generated/gateway/types.ts";
import type { SessionRef } from "../../core/request/call.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { isRecord } from "../../core/util/objects.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";

/** Number of prompts and answers that a snapshot goes back. */
const HISTORY_MESSAGES = 200;
const EVENTS_PER_READ = 2000;

/** A message of AG-UI, or a piece of one: pieces with the same ID add up. */
export type Message =
  | { id: string; role: "user" | "assistant" | "reasoning"; content: string }
  | { id: string; role: "assistant"; toolCalls: [{ id: string; type: "function"; function: { name: string; arguments: string } }] }
  | { id: string; role: "tool"; toolCallId: string; content: string; metadata?: { failed: true } };

/** Beginning of the IDs of messages that no client has named. */
export const LOG_ID_PREFIX = "log-";

/** Returns the ID of a tool call in a thread. In the log, it is unique only within its turn. */
export function threadCallId({ turnId, toolCallId }: { turnId: string; toolCallId?: string }): string {
  return `${turnId}:${toolCallId}`;
}

/** Converts the events of a log to pieces of messages. Their IDs follow from the log, so they are the same in every run. */
export class MessageReader {
  /** The message that further text continues. */
  #open: { id: string; source: string } | null = null;
  /** Tool calls that have not ended. A call is reported once, when its input is complete. */
  readonly #calls = new Map<string, { name: string; input: unknown; isReported: boolean }>();

  /** Returns the pieces that an event adds; null if it is not part of a message. */
  read(event: DurableEvent): Message[] | null {
    const id = `${LOG_ID_PREFIX}${event.seq}`;
    switch (event.type) {
      case "turn_started":
        this.#open = null;
        return event.withdrawn || event.text === "" ? [] : [{ id: event.clientTurnId ?? id, role: "user", content: event.text }];
      case "steered":
        this.#open = null;
        return [{ id, role: "user", content: event.content }];
      case "text_delta":
        return this.#text(id, "assistant", `text ${event.messageId}`, event.text);
      case "thinking.progress":
        return this.#text(id, "reasoning", "reasoning", event.text);
      case "thinking.start":
      case "thinking.complete":
        this.#open = null;
        return [];
      case "tool_call_start":
        this.#calls.set(threadCallId(event), { name: event.toolName, input: undefined, isReported: false });
        return [];
      case "tool_call_delta":
        return [];
      case "tool_call_update": {
        const call = this.#calls.get(threadCallId(event));
        if (call !== undefined) call.input = event.input ?? call.input;
        return null;
      }
      case "tool_call":
        return this.#call(id, threadCallId(event), event.toolName, event.input);
      case "permission_requested":
        this.#open = null;
        return event.toolCallId === undefined ? [] : this.#call(id, threadCallId(event), event.toolName, event.input);
      case "question_requested":
        this.#open = null;
        return [];
      case "tool_result":
        return this.#result(id, threadCallId(event), {
          content: typeof event.output === "string" ? event.output : JSON.stringify(event.output ?? event.content ?? null),
        });
      case "tool_error":
        return this.#result(id, threadCallId(event), { content: event.message, metadata: { failed: true } });
      default:
        return null;
    }
  }

  #text(id: string, role: "assistant" | "reasoning", source: string, text: string): Message[] {
    const continued = this.#open?.source === source ? this.#open : null;
    // The log separates the messages of a turn by a blank line.
    const content = continued === null ? text.replace(/^\n\n/, "") : text;
    if (content === "") return [];
    this.#open = continued ?? { id, source };
    return [{ id: this.#open.id, role, content }];
  }

  #call(id: string, callId: string, toolName?: string, input?: unknown): Message[] {
    const known = this.#calls.get(callId);
    if (known?.isReported) return [];
    const name = known?.name ?? toolName ?? "tool";
    this.#calls.set(callId, { name, input: undefined, isReported: true });
    this.#open = null;
    const called = { name, arguments: JSON.stringify(input ?? known?.input ?? {}) };
    return [{ id: `${id}-call`, role: "assistant", toolCalls: [{ id: callId, type: "function", function: called }] }];
  }

  #result(id: string, toolCallId: string, outcome: { content: string; metadata?: { failed: true } }): Message[] {
    const call = this.#call(id, toolCallId);
    this.#calls.delete(toolCallId);
    this.#open = null;
    return [...call, { id, role: "tool", toolCallId, ...outcome }];
  }
}

/** Adds a piece to the last message if it continues it, and otherwise as a new one. */
export function addPiece(messages: Message[], piece: Message): void {
  const last = messages.at(-1);
  if (last?.id === piece.id && "content" in last && "content" in piece) last.content += piece.content;
  else messages.push({ ...piece });
}

/** A message of the user that may be new. */
export interface Prompt {
  readonly text: string;
  readonly clientTurnId: string;
}

/**
 * Returns the prompt of a run; null if it has none.
 *
 * @throws GatewayError INVALID_MESSAGE if the run has input that the agent would not get
 */
export function runPrompt({ messages, tools = [], context = [], state }: AgUiRun): Prompt | null {
  if (tools.length > 0) throw invalidField("/tools", "must be empty: agents cannot call tools of the front end");
  if (context.length > 0) throw invalidField("/context", "must be empty: add it to the message");
  if (JSON.stringify(state ?? {}) !== "{}") throw invalidField("/state", "must be empty: agents share no state with the front end");
  const last = messages.at(-1);
  if (last === undefined || last.role !== "user" || last.id.startsWith(LOG_ID_PREFIX)) return null;
  const path = `/messages/${messages.length - 1}/content`;
  const parts: unknown[] = Array.isArray(last.content) ? last.content : [{ type: "text", text: last.content }];
  const text = parts.map((part) => partText(part, path)).join("\n\n");
  const max = SCALARS.Prompt.maxLength;
  if (text === "" || text.length > 2 * max || [...text].length > max) throw invalidField(path, `must have 1 to ${max} characters`);
  const fits = last.id.length <= SCALARS.ClientTurnId.maxLength;
  return { text, clientTurnId: fits ? last.id : createHash("sha256").update(last.id).digest("hex") };
}

function partText(part: unknown, path: string): string {
  if (isRecord(part) && part["type"] === "text" && typeof part["text"] === "string") return part["text"];
  throw invalidField(path, "must be a text, or a list of parts of the type text");
}

/**
 * Reads the events of the newest turns, page by page, without those that were rewound.
 *
 * @param untilSeq a committed event
 */
export async function* recentEvents(history: HistoryService, session: SessionRef, untilSeq: number): AsyncGenerator<DurableEvent[]> {
  const [page, rewound] = await Promise.all([history.messages(session, untilSeq + 1, HISTORY_MESSAGES), history.rewound(session)]);
  const oldest = page.nextBeforeSeq === null ? undefined : page.messages[0]?.seq;
  // An answer has the position of the end of its turn.
  let afterSeq = oldest === undefined ? 0 : ((await history.turnStartAt(session, oldest - 1)) ?? oldest) - 1;
  while (afterSeq < untilSeq) {
    const { events } = await history.events(session, afterSeq, Math.min(EVENTS_PER_READ, untilSeq - afterSeq));
    yield events.filter(({ seq }) => !rewound.some((range) => range.afterSeq < seq && seq <= range.untilSeq));
    afterSeq = events.at(-1)?.seq ?? untilSeq;
  }
}

/** Converts events to messages. Omits the oldest ones beyond `eventsPageBytes`, because clients send all of them back with each run. */
export async function readMessages(pages: AsyncIterable<DurableEvent[]>, reader: MessageReader): Promise<Message[]> {
  let messages: Message[] = [];
  for await (const events of pages) {
    for (const piece of events.flatMap((event) => reader.read(event) ?? [])) addPiece(messages, piece);
    messages = newestThatFit(messages);
  }
  return messages;
}

/** Keeps the last message whatever its size. */
function newestThatFit(messages: Message[]): Message[] {
  let bytes = 0;
  const tooOld = messages.findLastIndex((message) => {
    bytes += Buffer.byteLength(JSON.stringify(message));
    return bytes > LIMITS.eventsPageBytes;
  });
  return messages.slice(Math.min(tooOld + 1, messages.length - 1));
}
