import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEvent, Media, PendingRequest, Steered, TurnStarted } from "../../../generated/gateway/types.ts";
import type { SessionRef } from "../../core/request/call.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";

/** Number of prompts and answers that a snapshot goes back. */
export const HISTORY_MESSAGES = 200;
const EVENTS_PER_READ = 2000;

/** A message of AG-UI, or a piece of one: pieces with the same ID add up. */
export type Message =
  | { id: string; role: "user" | "assistant" | "reasoning"; content: string; files?: readonly Media[] }
  | { id: string; role: "assistant"; toolCalls: [{ id: string; type: "function"; function: { name: string; arguments: string } }] }
  | { id: string; role: "tool"; toolCallId: string; content: string; metadata?: { failed: true } };

/** Prefix of the IDs of messages that no client has named. */
export const LOG_ID_PREFIX = "log-";

/** Returns the ID of a tool call in a thread. In the log, it is unique only within its turn. */
export function threadCallId({ turnId, toolCallId }: { turnId: string; toolCallId?: string }): string {
  return `${turnId}:${toolCallId}`;
}

/** Returns the ID of the message of a prompt; undefined if the turn has none. */
export function promptId(event: TurnStarted | Steered): string | undefined {
  const id = `${LOG_ID_PREFIX}${event.seq}`;
  if (event.type === "steered") return id;
  if (event.withdrawn || event.text === "") return undefined;
  return event.frontEnd === undefined ? (event.clientTurnId ?? id) : event.frontEnd.messageId;
}

/** Whether a request asks for the result of a front-end tool. */
export function isFrontEndCall({ type, toolCallId }: Pick<PendingRequest, "type" | "toolCallId">): boolean {
  return type === "question_requested" && toolCallId !== undefined;
}

/** Converts the events of a log to pieces of messages. Their IDs follow from the log, so they are the same in every run. */
export class MessageReader {
  /** IDs of the calls of front-end tools that were read. */
  readonly frontEndCalls = new Set<string>();
  /** The message that further text continues. */
  #open: { id: string; source: string } | null = null;
  /** Tool calls that have not ended. A call is reported once, when its input is complete. */
  readonly #calls = new Map<string, { name: string; input: unknown; isReported: boolean }>();

  /** Latest answer of a page. The output of its tool call also has notes for the model. */
  #pageResult: unknown;

  /** Returns the pieces that an event adds; null if it is not part of a message. */
  read(event: DurableEvent): Message[] | null {
    const id = `${LOG_ID_PREFIX}${event.seq}`;
    switch (event.type) {
      case "turn_started": {
        this.#open = null;
        const named = promptId(event);
        return named === undefined ? [] : [{ id: named, role: "user", content: event.text, files: event.attachments ?? [] }];
      }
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
        if (isFrontEndCall(event)) this.frontEndCalls.add(threadCallId(event));
        this.#open = null;
        return [];
      case "question_answered":
        this.#pageResult = event.answers?.["result"];
        return null;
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
    const ofPage = this.frontEndCalls.has(toolCallId) ? this.#pageResult : undefined;
    this.#pageResult = undefined;
    return [...call, { id, role: "tool", toolCallId, ...outcome, ...(typeof ofPage === "string" && { content: ofPage }) }];
  }
}

/** Adds a piece to the last message if it continues it, and otherwise as a new one. */
export function addPiece(messages: Message[], piece: Message): void {
  const last = messages.at(-1);
  if (last?.id === piece.id && "content" in last && "content" in piece) last.content += piece.content;
  else messages.push({ ...piece });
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
