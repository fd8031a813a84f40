import type { AssistantModelMessage, ModelMessage, ToolCallPart } from "ai";
import type { Media, ToolContent } from "../../../../generated/gateway/types.ts";
import type { ConversationEvent } from "../../runtime/agent-runtime.ts";
import { portableCallId, resultMessages, toolInput, type UserPart, userMessage } from "../model-messages.ts";
import type { ToolImage, ToolResult } from "../tools/tool-set.ts";

/** Result of a tool call that the log does not contain. */
const UNKNOWN: ToolResult = { text: "The turn ended before the tool call. Its outcome is unknown.", images: [], isError: true };
/** Names of tools that all endpoints accept have only these characters, and no more than `NAME_LENGTH`. */
const FOREIGN_CHARACTERS = /[^\w-]/g;
const NAME_LENGTH = 64;

/** Returns a file of the log as part of a message. */
export type FileReader = (media: Media) => UserPart;

/**
 * Converts events of a session's log to messages for a model. Any part of any log becomes a conversation that endpoints accept:
 * each tool call has exactly one result, in the message that follows. Pure.
 */
export function transcript(events: readonly ConversationEvent[], read: FileReader): Transcript {
  const writer = new TranscriptWriter(read);
  for (const event of events) writer.add(event);
  writer.finishAnswer();
  return { messages: writer.messages, turns: writer.turns };
}

export interface Transcript {
  readonly messages: readonly ModelMessage[];
  /** `seq` of the events that began turns, by the messages of their prompts. */
  readonly turns: ReadonlyMap<ModelMessage, number>;
}

interface LoggedCall {
  readonly part: ToolCallPart;
  result: ToolResult | null;
}

class TranscriptWriter {
  readonly messages: ModelMessage[] = [];
  readonly turns = new Map<ModelMessage, number>();
  readonly #read: FileReader;
  #text = "";
  /** Tool calls of the current answer, by their ID in the log. */
  #calls = new Map<string, LoggedCall>();
  #guidance: string[] = [];

  constructor(read: FileReader) {
    this.#read = read;
  }

  add(event: ConversationEvent): void {
    switch (event.type) {
      case "turn_started":
        this.finishAnswer();
        if (event.startedBy === undefined) {
          const prompt = userMessage(event.text, event.attachments?.map(this.#read));
          this.messages.push(prompt);
          this.turns.set(prompt, event.seq);
        }
        break;
      case "text_delta":
        this.#continue();
        this.#text += event.text;
        break;
      case "tool_call":
        this.#continue();
        this.#call(event);
        break;
      case "tool_result":
      case "tool_error":
        this.#settle(event.toolCallId, loggedResult(event, this.#read));
        break;
      case "steered":
        // The model reads guidance after the results of the calls that were running.
        this.#guidance.push(event.content);
        if (this.#isSettled) this.finishAnswer();
        break;
      default:
        this.finishAnswer();
    }
  }

  /** Adds the current answer, the results of its tool calls, and guidance. */
  finishAnswer(): void {
    const calls = [...this.#calls.values()];
    const text = this.#text.trim() === "" ? [] : [{ type: "text", text: this.#text } as const];
    const content: AssistantModelMessage["content"] = [...text, ...calls.map(({ part }) => part)];
    if (content.length > 0) this.messages.push({ role: "assistant", content });
    if (calls.length > 0) {
      const results = calls.map(({ part, result }) => ({ call: { id: part.toolCallId, name: part.toolName }, result: result ?? UNKNOWN }));
      this.messages.push(...resultMessages(results));
    }
    this.messages.push(...this.#guidance.map((guidance) => userMessage(guidance)));
    this.#text = "";
    this.#calls = new Map();
    this.#guidance = [];
  }

  /** Whether all tool calls have a result. */
  get #isSettled(): boolean {
    return [...this.#calls.values()].every(({ result }) => result !== null);
  }

  /** Begins the next answer if the model has received the results of the current one. */
  #continue(): void {
    if (this.#calls.size > 0 && this.#isSettled) this.finishAnswer();
  }

  #call({ seq, toolCallId, toolName, input }: Extract<ConversationEvent, { type: "tool_call" }>): void {
    if (this.#calls.has(toolCallId)) return;
    const name = toolName.replaceAll(FOREIGN_CHARACTERS, "_").slice(0, NAME_LENGTH) || "tool";
    // The log of another agent may repeat IDs, or have some that endpoints reject.
    const part: ToolCallPart = { type: "tool-call", toolCallId: portableCallId("e", seq), toolName: name, input: toolInput(input) };
    this.#calls.set(toolCallId, { part, result: null });
  }

  #settle(toolCallId: string, result: ToolResult): void {
    const call = this.#calls.get(toolCallId);
    if (call !== undefined) call.result ??= result;
  }
}

/** Converts the event that ends a tool call to its result; without an event, the result says that the outcome is unknown. Pure. */
export function loggedResult(
  event: Extract<ConversationEvent, { type: "tool_result" | "tool_error" }> | undefined,
  read: FileReader,
): ToolResult {
  if (event === undefined) return UNKNOWN;
  if (event.type === "tool_error") return { text: event.message, images: [], isError: true };
  return { text: outputText(event.output), images: imagesIn(event.content, read), isError: false };
}

function outputText(output: unknown): string {
  return typeof output === "string" ? output : JSON.stringify(output ?? null);
}

function imagesIn(content: readonly ToolContent[] = [], read: FileReader): ToolImage[] {
  return content.flatMap((item) => {
    const part = item.type === "text" && item.media !== undefined ? read(item.media) : null;
    return part?.type === "file" && typeof part.data === "string" ? [{ mimeType: part.mediaType, data: part.data }] : [];
  });
}
