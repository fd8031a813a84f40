import type { UIMessage } from "ai";
import type { QuestionAnswered, QuestionRequested } from "../generated/types.ts";
import type { NoteEvent, SubagentItem, TerminalView, TurnEnding } from "../view/session-view.ts";

/** Metadata of a message. */
export interface ChatMetadata {
  /** The turn. Absent until the gateway has reported it. */
  readonly turnId?: string;
  /** Author of a prompt. */
  readonly userId?: string;
  /** Set for a prompt whose turn has not started: it is on its way, in the turn queue, or could not be sent. */
  readonly delivery?: "sending" | "queued" | "failed";
  /** Last event of the turn of an answer, with its usage or error. Absent while it is running. */
  readonly end?: TurnEnding;
}

/** Contents of the parts `data-NAME`, for what the AI SDK has no part for. */
export type ChatData = {
  question: { readonly request: QuestionRequested; readonly answer?: QuestionAnswered };
  note: NoteEvent;
  subagent: SubagentItem;
  terminal: TerminalView;
};

/**
 * A prompt or the agent's answer to it, as a message of the AI SDK.
 *
 * Tool calls are `dynamic-tool` parts, and permission requests are their `approval`. A `data-question` waits for `answer`. If the `url` of
 * a `file` begins with `/`, fetch it from the gateway with the token. Your own `metadata` is not stored. A prompt needs text, and its files
 * are sent inline. To regenerate a prompt whose file the log has only as a link, edit it and attach the file again.
 */
export type ChatMessage = UIMessage<ChatMetadata, ChatData>;

/** A part of a message. */
export type ChatPart = ChatMessage["parts"][number];
