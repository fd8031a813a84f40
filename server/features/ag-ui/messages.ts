import type { DurableEvent } from "../../../generated/gateway/types.ts";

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
