import type { SessionUpdate } from "@agentclientprotocol/sdk";
import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import { paragraphBreak } from "../../../../generated/runtime/paragraph-break.ts";

/** Events that are not shown in the conversation. They do not end a message. */
const UNSEEN_EVENTS: ReadonlySet<DurableEvent["type"]> = new Set<DurableEvent["type"]>([
  "tool_call_delta",
  "terminal.stream",
  "terminal.complete",
  "sandbox.provisioning",
  "sandbox.init",
  "sandbox.removed",
  "usage.updated",
  "file_changed",
]);

/** Events whose texts form one message if they follow each other. */
const CONTINUED_EVENTS: ReadonlySet<DurableEvent["type"]> = new Set<DurableEvent["type"]>([
  "text_delta",
  "thinking.progress",
  "subagent.text",
  "agent.starting",
]);

/**
 * Assigns message IDs to chunks of text. Consecutive chunks of the same kind belong to the same message. A message ends at
 * the next visible event, or when the agent uses another `messageId`.
 */
export class MessageIds {
  #type: DurableEvent["type"] | null = null;
  #id = "";
  /** The agent's ID of the message. */
  #messageId: string | undefined;

  /** Returns the ID of the message that an event belongs to or would start. */
  take(event: DurableEvent): string {
    if (!("turnId" in event) || UNSEEN_EVENTS.has(event.type)) return this.#id;
    const messageId = agentMessageId(event);
    const isSame = messageId === this.#messageId;
    this.#messageId = messageId;
    const continues = isSame && event.type === this.#type && CONTINUED_EVENTS.has(event.type);
    if (!continues) {
      this.#type = event.type;
      this.#id = `${event.turnId}:${event.seq}`;
    }
    return this.#id;
  }
}

/** Returns the agent's ID of the message that an event belongs to. The texts of each sub-agent form their own messages. */
function agentMessageId(event: DurableEvent): string | undefined {
  if (event.type === "subagent.text") return `${event.kind} ${event.parentToolCallId}`;
  return event.type === "text_delta" ? event.messageId : undefined;
}

/**
 * Keeps the texts before and after a question apart. Editors join consecutive chunks, and a question has no update
 * of its own that would stand between them.
 */
export class Paragraphs {
  /** End of the last chunk of text; empty if a message of a user or a tool call has followed it. */
  #end = "";
  #isApart = false;

  /** Adds line breaks to the updates of an event where they are needed. */
  separate({ type }: DurableEvent, updates: readonly SessionUpdate[]): void {
    if (type === "turn_started") this.#end = "";
    this.#isApart ||= type === "question_requested";
    for (const update of updates) {
      if (update.sessionUpdate === "tool_call" || update.sessionUpdate === "user_message_chunk") this.#end = "";
      if (update.sessionUpdate !== "agent_message_chunk") continue;
      const { content } = update;
      if (content.type === "text" && this.#isApart) content.text = paragraphBreak(this.#end, content.text) + content.text;
      this.#end = content.type === "text" ? (this.#end + content.text).slice(-2) : "";
      this.#isApart = false;
    }
  }
}
