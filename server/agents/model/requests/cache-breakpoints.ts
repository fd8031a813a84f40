import type { ModelMessage } from "ai";

/** Marks the end of a prefix that models of Anthropic cache. OpenRouter's client reads the same option; other providers need none. */
export const CACHE_BREAKPOINT = { anthropic: { cacheControl: { type: "ephemeral" } } } as const;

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
