import { fieldsOf, textField } from "../../../core/util/objects.ts";
import type { KnownAgent } from "../../known-agents.ts";

/** Returns the text of an `agent_message_chunk`; undefined for other updates and for an empty text. Pure. */
export function messageTextOf(update: unknown): string | undefined {
  const { sessionUpdate, content } = fieldsOf(update);
  return (sessionUpdate === "agent_message_chunk" && textField(content, "text")) || undefined;
}

/** Converts a message about the agent's own state to a notice, and its banner to an empty update. Returns other updates unchanged. Pure. */
export function withStatusAsNotice(update: unknown, known: KnownAgent | undefined): unknown {
  const text = known?.statusMessage && messageTextOf(update);
  if (!text) return update;
  if (known?.banner?.test(text)) return {};
  return known?.statusMessage?.test(text) ? { sessionUpdate: "notice", severity: "info", title: text } : update;
}
