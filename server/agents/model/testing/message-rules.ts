import { createHash } from "node:crypto";

interface Block {
  readonly type: string;
  readonly text?: string;
  readonly id?: string;
  readonly tool_use_id?: string;
  readonly thinking?: string;
  readonly signature?: string;
  readonly data?: string;
}

interface Message {
  readonly role: string;
  readonly content: string | readonly Block[] | null;
  readonly tool_calls?: readonly { readonly id: string }[];
  readonly tool_call_id?: string;
  readonly reasoning_content?: string;
  readonly reasoning_details?: readonly { readonly text?: string; readonly signature?: string }[];
}

/** The fields of a request to Anthropic's messages or to chat completions that the rules concern. */
export interface MessagesBody {
  readonly model: string;
  readonly system?: unknown;
  readonly tools?: unknown;
  readonly thinking?: { readonly type?: string };
  readonly messages: readonly Message[];
}

const MAX_BREAKPOINTS = 4;
const TOO_MANY_BREAKPOINTS = `A maximum of ${MAX_BREAKPOINTS} blocks with cache_control may be provided.`;
const INVALID_SIGNATURE = "Invalid `signature` in `thinking` block. The block is bound to a different conversation.";

/** Returns a part of a request as the provider's cache compares it: without breakpoints, and with single texts as blocks. */
export function cachedForm(value: unknown): string {
  return JSON.stringify(value, (key, item: unknown) => {
    if (key === "cache_control") return undefined;
    return key === "content" && typeof item === "string" ? [{ type: "text", text: item }] : item;
  });
}

/**
 * Signs thinking as Anthropic does: together with the model, the instructions, the tools and the messages before it.
 *
 * @param index position of the answer among the messages; by default that of the answer to the request
 */
export function signatureOf({ model, system, tools, messages }: MessagesBody, thinking: string, index = messages.length): string {
  return createHash("sha256")
    .update(cachedForm([model, system, tools, messages.slice(0, index), thinking]))
    .digest("base64");
}

/** Returns the reason for which Anthropic rejects the messages of a request; undefined if it accepts them. */
export function anthropicViolation(body: MessagesBody): string | undefined {
  const { messages } = body;
  if (breakpointsIn(body) > MAX_BREAKPOINTS) return TOO_MANY_BREAKPOINTS;
  const ids = messages.flatMap(usesIn);
  if (new Set(ids).size < ids.length) return "`tool_use` ids must be unique.";
  if (ids.some((id) => !/^[\w-]+$/.test(id))) return "tool_use.id: String should match pattern '^[a-zA-Z0-9_-]+$'.";
  if (messages.at(-1)?.role !== "user") return "The conversation must end with a user message.";
  for (const [index, message] of messages.entries()) {
    const blocks = blocksOf(message);
    if (blocks.length === 0) return "All messages must have non-empty content.";
    if (blocks.some(({ type, text = "" }) => type === "text" && text.trim() === "")) return "Text blocks must contain non-whitespace text.";
    const isForged = ({ type, thinking = "", signature, data }: Block) =>
      (type === "thinking" || type === "redacted_thinking") && (signature ?? data) !== signatureOf(body, thinking, index);
    if (blocks.some(isForged)) return INVALID_SIGNATURE;
    const uses = usesIn(messages[index - 1]);
    const results = blocks.map((block) => block.tool_use_id);
    if (uses.some((id) => !results.slice(0, uses.length).includes(id))) {
      return "`tool_use` ids were found without `tool_result` blocks immediately after.";
    }
    if (results.slice(uses.length).some((id) => id !== undefined)) return "Unexpected `tool_use_id` found in `tool_result` blocks.";
  }
  // Results of tools continue an answer. Anything else from the user ends it.
  const continued =
    messages[messages.findLastIndex((one) => one.role === "user" && blocksOf(one).some(({ type }) => type !== "tool_result")) + 1];
  if (body.thinking?.type === "enabled" && continued !== undefined && !blocksOf(continued)[0]?.type.endsWith("thinking")) {
    return "When `thinking` is enabled, a final `assistant` message must start with a thinking block.";
  }
  return undefined;
}

/**
 * Returns the reason for which an endpoint of chat completions rejects the messages of a request; undefined if it accepts them. Models
 * named `deepseek-…` have DeepSeek's rules, and those named `anthropic/…` OpenRouter's.
 */
export function chatViolation(body: MessagesBody): string | undefined {
  const { model, messages } = body;
  if (breakpointsIn(body) > MAX_BREAKPOINTS) return TOO_MANY_BREAKPOINTS;
  let open: string[] = [];
  for (const [index, message] of [...messages, { role: "end", content: null } satisfies Message as Message].entries()) {
    const { role, content, tool_calls: calls = [], tool_call_id: id = "", reasoning_details: details = [] } = message;
    if (role === "tool") {
      if (!open.includes(id)) return "Messages with role 'tool' must be a response to a preceding message with 'tool_calls'.";
      open.splice(open.indexOf(id), 1);
      continue;
    }
    if (open.length > 0)
      return "An assistant message with 'tool_calls' must be followed by tool messages responding to each 'tool_call_id'.";
    open = calls.map((call) => call.id);
    if (role === "assistant" && !content && calls.length === 0) return "Invalid assistant message: content or tool_calls must be set.";
    if (model.startsWith("deepseek-") && calls.length > 0 && !message.reasoning_content) {
      return "The `reasoning_content` in the thinking mode must be passed back to the API.";
    }
    if (details.some(({ text = "", signature }) => signature !== signatureOf(body, text, index))) return INVALID_SIGNATURE;
  }
  return undefined;
}

function breakpointsIn(body: MessagesBody): number {
  return JSON.stringify(body).split('"cache_control":').length - 1;
}

function blocksOf({ content }: Message): readonly Block[] {
  return typeof content === "string" ? [{ type: "text", text: content }] : (content ?? []);
}

function usesIn(message: Message | undefined): string[] {
  return message === undefined ? [] : blocksOf(message).flatMap(({ type, id = "" }) => (type === "tool_use" ? [id] : []));
}
