import type { DurableEvent } from "../../../../generated/gateway/types.ts";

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
