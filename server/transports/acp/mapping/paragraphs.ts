import type { SessionUpdate } from "@agentclientprotocol/sdk";
import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import { paragraphBreak } from "../../../../generated/runtime/paragraph-break.ts";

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
