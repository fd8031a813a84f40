import type { ModelMessage, ToolModelMessage } from "ai";
import { type AgentContext, AgentError } from "../../runtime/agent-runtime.ts";
import type { AgentState } from "../agent-state.ts";
import { pdfContent } from "../model-messages.ts";
import { ModelError } from "../requests/model-client.ts";
import type { Transcript } from "./transcript.ts";

/** Share of the context at which a conversation is compacted. */
const FULL_SHARE = 0.7;
/** Share of the context that a compacted conversation takes at most. Much less than `FULL_SHARE`, so that it rarely happens. */
const COMPACTED_SHARE = 0.4;
/** Share of the context for the latest messages, which a summary leaves as they are. */
const LATEST_SHARE = 0.2;
/** Tokens for each UTF-16 unit, until the endpoint has reported its own figure. */
const TOKENS_PER_UNIT = 0.3;

const SUMMARY_REQUEST = `Summarize the conversation below for the assistant that continues it and no longer sees it. Keep what users want and have decided,
what was done and found out, names of files and commands that matter, and what is left to do. Write the summary only.`;
const SUMMARY_HEADING = "Summary of the conversation so far:";
const NO_SUMMARY = "The start of the conversation was left out, because it was too long.";

const COMPACTION_REASON = "The model's context was nearly full. The session's log keeps everything.";
/** Notices for users, by the way in which a conversation was compacted. */
const NOTICES = {
  shortened: { severity: "info", title: "Old results of tools were shortened.", description: COMPACTION_REASON },
  summarized: { severity: "info", title: "Older messages were replaced by a summary.", description: COMPACTION_REASON },
  omitted: {
    severity: "warning",
    title: "Older messages were omitted, because the model wrote no summary.",
    description: COMPACTION_REASON,
  },
} as const;

/** Length to which old results of tools are shortened, in UTF-16 units. */
const SHORTENED_UNITS = 200;
const SHORTENED_NOTE = "… (shortened. Call the tool again if you need it.)";
/** Number of the latest answers whose tool results are never shortened. */
const RECENT_ANSWERS = 3;
/** Length that stands for an image, which costs about 1,500 tokens. */
const IMAGE_UNITS = 5_000;

export interface ContextWindowOptions {
  /** Number of tokens that the model can read. */
  readonly contextTokens: number;
  /** Whether the endpoint cuts a request that exceeds the context, instead of rejecting it. */
  readonly cutsRequests?: boolean;
  /** Length of the instructions and the descriptions of the tools, in UTF-16 units. */
  readonly fixedUnits: number;
  readonly state: AgentState;
  /** Asks the model, without tools. */
  readonly ask: (prompt: string, signal: AbortSignal) => Promise<string>;
  /** Receives the conversation whenever it was changed to fit, and a notice about the change. */
  readonly compacted: (conversation: Transcript, notice: (typeof NOTICES)[keyof typeof NOTICES]) => void;
  readonly warn: AgentContext["warn"];
}

/** Keeps the conversation of a turn within the context of its model. */
export class ContextWindow {
  readonly #options: ContextWindowOptions;
  /** Length and tokens of the last request. */
  #last: { readonly units: number; readonly tokens: number } | undefined;
  readonly #turns: ReadonlyMap<ModelMessage, number>;
  readonly #prompt: ModelMessage | undefined;
  #summary: ModelMessage | undefined;

  /** @param conversation its last turn is the running one */
  constructor({ messages: [first], turns }: Transcript, options: ContextWindowOptions) {
    this.#summary = first?.role === "user" && typeof first.content === "string" && !turns.has(first) ? first : undefined;
    this.#turns = turns;
    this.#prompt = [...turns.keys()].at(-1);
    this.#options = options;
  }

  /** Records the tokens that the endpoint has counted for a request. Endpoints that count none report 0. */
  sent(messages: readonly ModelMessage[], tokens: number): void {
    if (tokens > 0) this.#last = { units: conversationUnits(messages), tokens };
  }

  /**
   * Returns the messages for the next request: shortens old results of tools if the context is nearly full, then replaces the older part of
   * the conversation by a summary.
   *
   * @param isTooLong whether the endpoint has rejected these messages
   * @throws AgentError if they still do not fit, and the endpoint would cut them
   */
  async fit(messages: readonly ModelMessage[], signal: AbortSignal, isTooLong = false): Promise<readonly ModelMessage[]> {
    const units = conversationUnits(messages);
    const tokens = this.#tokensOf(units);
    const { contextTokens } = this.#options;
    if (tokens <= contextTokens * FULL_SHARE && !isTooLong) return messages;
    // An endpoint that rejects messages has a smaller context than the catalogue says.
    const actual = isTooLong ? Math.min(contextTokens, tokens) : contextTokens;
    const goal = Math.max(0, units - (tokens - actual * COMPACTED_SHARE) / TOKENS_PER_UNIT);
    const shortened = shortenResults(messages, goal);
    const fitting = conversationUnits(shortened) <= goal ? shortened : await this.#summarize(shortened, actual, signal);
    this.#rejectIfCut(fitting);
    if (fitting.every((message, index) => message === messages[index])) return messages;
    const summaryNotice = this.#summary?.content === NO_SUMMARY ? NOTICES.omitted : NOTICES.summarized;
    this.#options.compacted({ messages: fitting, turns: this.#turns }, fitting === shortened ? NOTICES.shortened : summaryNotice);
    return fitting;
  }

  #rejectIfCut(messages: readonly ModelMessage[]): void {
    const { contextTokens, cutsRequests } = this.#options;
    const tokens = Math.round(this.#tokensOf(conversationUnits(messages)));
    if (!cutsRequests || tokens <= contextTokens) return;
    const message =
      `The request has about ${tokens} tokens, but the model's context has ${contextTokens}. ` +
      "Shorten the prompt, or raise the context size of the server.";
    throw new AgentError({ code: "AGENT_FAILED", message }, { isSafe: true });
  }

  async #summarize(messages: readonly ModelMessage[], contextTokens: number, signal: AbortSignal): Promise<readonly ModelMessage[]> {
    const unitsFor = (share: number) => Math.floor((contextTokens * share) / TOKENS_PER_UNIT);
    const { older, latest } = splitConversation(messages, unitsFor(LATEST_SHARE));
    // The task of the running turn stays word for word.
    const task = older.filter((message) => message === this.#prompt);
    const replaced = older.filter((message) => message !== this.#prompt && message !== this.#summary);
    if (replaced.length === 0) return messages;
    const summary = await this.#summaryOf(conversationText(older, unitsFor(COMPACTED_SHARE)), signal);
    const turn = messages.slice(0, older.length + 1).findLast((message) => this.#turns.has(message));
    // If transcripts are missing, later turns read the log from the first turn that was kept, at least in part.
    const seq = turn === undefined ? undefined : this.#turns.get(turn);
    if (seq !== undefined) await this.#options.state.change({ summary: { text: summary, seq: seq - 1 } });
    this.#summary = summaryMessage(summary);
    return [this.#summary, ...task, ...latest];
  }

  async #summaryOf(text: string, signal: AbortSignal): Promise<string> {
    const { ask, warn } = this.#options;
    try {
      const summary = await ask(`${SUMMARY_REQUEST}\n\n<conversation>\n${text}\n</conversation>`, signal);
      return summary.trim() === "" ? NO_SUMMARY : `${SUMMARY_HEADING}\n${summary.trim()}`;
    } catch (error) {
      // A later turn can still summarize the conversation once the endpoint accepts requests again.
      if (signal.aborted || (error instanceof ModelError && error.limit !== undefined)) throw error;
      warn("summarizing a conversation failed", { reason: String(error) });
      return NO_SUMMARY;
    }
  }

  #tokensOf(units: number): number {
    const last = this.#last;
    return last === undefined ? (units + this.#options.fixedUnits) * TOKENS_PER_UNIT : last.tokens + (units - last.units) * TOKENS_PER_UNIT;
  }
}

/** Creates the message that stands for the conversation before it. */
export function summaryMessage(summary: string): ModelMessage {
  return { role: "user", content: summary };
}

/** Returns the length of messages as a model reads them, in UTF-16 units. */
export function conversationUnits(messages: readonly ModelMessage[]): number {
  return messages.reduce((units, { content }) => units + contentUnits(content), 0);
}

function contentUnits(content: ModelMessage["content"]): number {
  if (typeof content === "string") return content.length;
  return content.reduce((units, part) => {
    if (part.type === "text") return units + part.text.length;
    // A signature holds the reasoning in encrypted form, about twice as long. The text may be only a summary.
    if (part.type === "reasoning") return units + Math.max(part.text.length, JSON.stringify(part.providerOptions ?? {}).length / 2);
    const pdf = pdfContent(part);
    if (pdf !== null) return units + pdf.text.length + pdf.pages * IMAGE_UNITS;
    return units + (part.type === "file" ? IMAGE_UNITS : JSON.stringify({ ...part, providerOptions: undefined }).length);
  }, 0);
}

/**
 * Shortens the results of tools, oldest first, until the messages fit. Leaves those of the latest answers as they are. Pure.
 *
 * @param units length to reach
 */
function shortenResults(messages: readonly ModelMessage[], units: number): ModelMessage[] {
  const answers = messages.flatMap(({ role }, index) => (role === "assistant" ? [index] : []));
  const end = answers.at(-RECENT_ANSWERS) ?? 0;
  let excess = conversationUnits(messages) - units;
  return messages.map((message, index) => {
    if (excess <= 0 || index >= end || message.role !== "tool") return message;
    const shortened = shorten(message);
    excess -= conversationUnits([message]) - conversationUnits([shortened]);
    return shortened;
  });
}

function shorten(message: ToolModelMessage): ToolModelMessage {
  const content = message.content.map((part) => {
    if (part.type !== "tool-result" || (part.output.type !== "text" && part.output.type !== "error-text")) return part;
    const { value } = part.output;
    if (value.length <= SHORTENED_UNITS + SHORTENED_NOTE.length) return part;
    return { ...part, output: { ...part.output, value: `${value.slice(0, SHORTENED_UNITS).toWellFormed()}${SHORTENED_NOTE}` } };
  });
  return content.every((part, index) => part === message.content[index]) ? message : { ...message, content };
}

/**
 * Splits a conversation into an older part and the latest messages, as many as fit. The latest part never starts with the result of a tool,
 * because endpoints reject results without their call. Pure.
 *
 * @param units maximum length of the latest part
 */
export function splitConversation(messages: readonly ModelMessage[], units: number): { older: ModelMessage[]; latest: ModelMessage[] } {
  let start = messages.length;
  let length = 0;
  for (let index = messages.length - 1; index >= 0; index--) {
    const message = messages[index];
    if (message === undefined) break;
    length += conversationUnits([message]);
    if (length > units) break;
    if (message.role !== "tool") start = index;
  }
  return { older: messages.slice(0, start), latest: messages.slice(start) };
}

/** Writes a conversation as text, for a summary. If it is too long, its middle is left out. Pure. */
export function conversationText(messages: readonly ModelMessage[], units: number): string {
  const text = messages.map((message) => `${message.role}: ${messageText(message)}`).join("\n\n");
  if (text.length <= units) return text;
  const half = Math.floor(units / 2);
  return `${text.slice(0, half)}\n\n(…)\n\n${text.slice(text.length - half)}`.toWellFormed();
}

function messageText({ content }: ModelMessage): string {
  if (typeof content === "string") return content;
  return content
    .filter(({ type }) => type !== "reasoning")
    .map((part) => {
      switch (part.type) {
        case "text":
          return part.text;
        case "tool-call":
          return `(calls ${part.toolName}: ${JSON.stringify(part.input)})`;
        case "tool-result":
          return "value" in part.output ? String(part.output.value) : "";
        default:
          return pdfContent(part)?.text ?? "(a file)";
      }
    })
    .join("\n");
}
