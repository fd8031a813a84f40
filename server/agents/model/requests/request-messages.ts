import { createHash, type Hash } from "node:crypto";
import type { AssistantModelMessage, ModelMessage } from "ai";
import { portableCallId, userMessage } from "../model-messages.ts";
import type { ModelEndpoint, ModelRequest } from "../model-request.ts";

/** Marks the end of a prefix that models of Anthropic cache. OpenRouter's client reads the same option; other providers need none. */
export const CACHE_BREAKPOINT = { anthropic: { cacheControl: { type: "ephemeral" } } } as const;

type AnswerPart = Exclude<AssistantModelMessage["content"], string>[number];

/** Key of the provider options in which an answer carries its `author` and `binding`. Providers never receive it. */
const AUTHORSHIP_KEY = "diminuendo";
/** Models that reject an answer with tool calls but without `reasoning_content`, by their names at their own APIs. */
const REQUIRES_REASONING = /^(?:deepseek-(?:v\d|chat|reasoner)|kimi-)/;
const NO_REASONING = { type: "reasoning", text: " " } as const;
/** Anthropic requires that an answer which is being continued begins with its thinking. A user's message ends that answer. */
const CONTINUE = userMessage("(Continue with the task.)");

/** A conversation as an endpoint accepts it. */
export interface RequestMessages {
  readonly messages: readonly ModelMessage[];
  /** Adds to the answer to these messages which model wrote it, and after which conversation. */
  withOrigin(answer: AssistantModelMessage): AssistantModelMessage;
}

/**
 * Prepares a conversation for a request. Answers stay unchanged, except where the endpoint would reject them:
 *
 * - An answer of another model, endpoint or key loses its reasoning, signatures and IDs.
 * - Anthropic signs thinking together with everything before it. If that has changed, as by a compaction, the answer loses its thinking.
 *
 * Appending messages never changes how earlier ones are sent, so that the provider can read them from its cache. Pure.
 */
export function requestMessages({ endpoint, instructions, tools, messages }: Omit<ModelRequest, "outputTokens">): RequestMessages {
  const writer = new RequestWriter(endpoint, JSON.stringify([instructions, tools]));
  for (const message of messages) writer.add(message);
  writer.finish();
  return writer;
}

class RequestWriter implements RequestMessages {
  readonly messages: ModelMessage[] = [];
  readonly #endpoint: ModelEndpoint;
  readonly #author: string;
  /** Hash of everything that was written. */
  readonly #prefix = createHash("sha256");
  /** Replacements for the IDs of the last answer's calls. */
  #ids = new Map<string, string>();
  #replacedIds = 0;
  /** Whether the answers since the last message of a user may have lost the thinking that they began with. */
  #lacksThinking = false;

  constructor(endpoint: ModelEndpoint, preamble: string) {
    this.#endpoint = endpoint;
    this.#author = authorOf(endpoint);
    this.#prefix.update(preamble);
  }

  add(message: ModelMessage): void {
    if (message.role === "tool") this.#write({ ...message, content: message.content.map((part) => withId(part, this.#ids)) });
    else if (message.role === "assistant" && typeof message.content !== "string") this.#addAnswer(message, message.content);
    else this.#write(message);
  }

  finish(): void {
    if (this.#needsContinue) this.#write(CONTINUE);
  }

  withOrigin(answer: AssistantModelMessage): AssistantModelMessage {
    const origin = { author: this.#author, binding: bindingOf(this.#prefix, answer) };
    return { ...answer, providerOptions: { ...answer.providerOptions, [AUTHORSHIP_KEY]: origin } };
  }

  get #needsContinue(): boolean {
    return this.#lacksThinking && this.messages.at(-1)?.role === "tool";
  }

  #addAnswer(answer: AssistantModelMessage, parts: readonly AnswerPart[]): void {
    const { [AUTHORSHIP_KEY]: { author = this.#author, binding } = {}, ...options } = answer.providerOptions ?? {};
    // The request that this answer responded to ended with the note.
    if (this.#needsContinue && binding === bindingOf(this.#prefix.copy().update(JSON.stringify(CONTINUE)), answer)) this.#write(CONTINUE);
    const isOwn = author === this.#author;
    const isSigned = isOwn && parts.some(isSignedByAnthropic);
    const isMoved = (isSigned || this.#endpoint.api === "anthropic") && binding !== bindingOf(this.#prefix, answer);
    const isIntact = isOwn && !(isSigned && isMoved);
    const foreignCalls = isOwn ? [] : parts.filter((part) => part.type === "tool-call");
    this.#ids = new Map(foreignCalls.map(({ toolCallId }) => [toolCallId, portableCallId("f", ++this.#replacedIds)]));
    const content = accepted(isIntact ? parts : parts.flatMap(withoutReasoning).map((part) => withId(part, this.#ids)), this.#endpoint);
    // Endpoints reject an answer that ended within its reasoning.
    if (content.every(({ type }) => type === "reasoning")) return;
    if (this.messages.at(-1)?.role === "user") this.#lacksThinking = isMoved;
    this.#write({ role: "assistant", content, ...(isIntact && Object.keys(options).length > 0 ? { providerOptions: options } : {}) });
  }

  #write(message: ModelMessage): void {
    this.messages.push(message);
    this.#prefix.update(JSON.stringify(message));
  }
}

/** Marks an answer that has reasoning or signatures, so that it is sent without them. Returns other messages as they are. Pure. */
export function asForeign(message: ModelMessage): ModelMessage {
  if (message.role !== "assistant" || typeof message.content === "string") return message;
  const hasReasoning = message.content.some((part) => part.type === "reasoning" || partOptions(part) !== undefined);
  return hasReasoning ? { ...message, providerOptions: { [AUTHORSHIP_KEY]: { author: "" } } } : message;
}

/** The key counts, because encrypted reasoning belongs to an account. */
function authorOf({ api, url, model, deployment, key }: ModelEndpoint): string {
  return shortDigest(createHash("sha256").update(JSON.stringify([api, url, model, deployment, key])));
}

function bindingOf(prefix: Hash, { content }: AssistantModelMessage): string {
  return shortDigest(prefix.copy().update(JSON.stringify(content)));
}

function shortDigest(hash: Hash): string {
  return hash.digest("base64url").slice(0, 12);
}

function partOptions(part: AnswerPart): ModelMessage["providerOptions"] {
  return "providerOptions" in part ? part.providerOptions : undefined;
}

/** Whether a part has thinking of a model of Anthropic, received directly or through OpenRouter. */
function isSignedByAnthropic(part: AnswerPart): boolean {
  const { anthropic, openrouter } = partOptions(part) ?? {};
  if (anthropic !== undefined) return part.type === "reasoning";
  return JSON.stringify(openrouter?.["reasoning_details"] ?? null).includes('"format":"anthropic-');
}

function withoutReasoning(part: AnswerPart): AnswerPart[] {
  if (part.type === "text") return part.text.trim() === "" ? [] : [{ type: "text", text: part.text }];
  return part.type === "tool-call" ? [{ type: "tool-call", toolCallId: part.toolCallId, toolName: part.toolName, input: part.input }] : [];
}

/** Removes reasoning that nothing follows, as in an answer that has reached its limit of tokens. */
function withoutLastReasoning(parts: readonly AnswerPart[]): AnswerPart[] {
  return parts.slice(0, parts.findLastIndex(({ type }) => type !== "reasoning") + 1);
}

function withId<Part extends object>(part: Part, ids: ReadonlyMap<string, string>): Part {
  const toolCallId = "toolCallId" in part ? ids.get(String(part.toolCallId)) : undefined;
  return toolCallId === undefined ? part : { ...part, toolCallId };
}

/** Applies the rules of an endpoint that its own answers can break. */
function accepted(parts: readonly AnswerPart[], { api, model }: ModelEndpoint): AnswerPart[] {
  if (api === "anthropic") return withoutLastReasoning(parts.filter((part) => part.type !== "text" || part.text.trim() !== ""));
  if (api === "openai-responses" || api === "azure") return withoutLastReasoning(parts);
  const hasCalls = parts.some(({ type }) => type === "tool-call");
  const hasReasoning = parts.some((part) => part.type === "reasoning" && part.text !== "");
  return api === "openai" && hasCalls && !hasReasoning && REQUIRES_REASONING.test(model) ? [NO_REASONING, ...parts] : [...parts];
}

/**
 * Marks the end of a conversation, and the end of the request before it, because Anthropic searches its cache only 20 blocks back from a
 * breakpoint. With that of the instructions, these are three of the four breakpoints that a request may have. Pure.
 */
export function withCacheBreakpoints(messages: readonly ModelMessage[]): ModelMessage[] {
  const ends = [messages.findLastIndex(({ role }) => role === "assistant") - 1, messages.length - 1];
  return messages.map((message, index) => (ends.includes(index) ? withBreakpoint(message) : message));
}

/** Marks the last part, because OpenRouter's client repeats the mark of a message for each result in it. */
function withBreakpoint(message: ModelMessage): ModelMessage {
  if (message.role === "tool") return { ...message, content: markLast(message.content) };
  if (message.role !== "user") return message;
  return typeof message.content === "string"
    ? { ...message, providerOptions: CACHE_BREAKPOINT }
    : { ...message, content: markLast(message.content) };
}

function markLast<Part>(parts: readonly Part[]): Part[] {
  return parts.map((part, index) => (index === parts.length - 1 ? { ...part, providerOptions: CACHE_BREAKPOINT } : part));
}
