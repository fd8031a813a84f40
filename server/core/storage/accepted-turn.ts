import type { FrontEndPrompt, InlineAttachment, Media } from "../../../generated/gateway/types.ts";

/** An attachment whose content the session has stored by its hash. */
export interface StoredAttachment {
  readonly name: string;
  readonly mimeType: string;
  /** Size in bytes. */
  readonly size: number;
  readonly hash: string;
}

/** The part of a turn that only an AG-UI front end provides. */
export interface FrontEndTurn {
  /** Text that the agent receives after the prompt. Empty if there is none. */
  readonly context: string;
  /** As the client has sent them. */
  readonly tools: readonly unknown[];
  /** The part that is stored in the log. */
  readonly shown: FrontEndPrompt;
}

/** An accepted turn. It is recorded before the client gets a reply. */
export interface AcceptedTurn {
  readonly turnId: string;
  /** Idempotency key chosen by the client. */
  readonly clientTurnId?: string;
  readonly text: string;
  readonly userId: string;
  /** Set if the gateway has written the text on behalf of the user. */
  readonly writtenBy?: "gateway";
  readonly attachments?: readonly (InlineAttachment | StoredAttachment)[];
  /** The attachments as stored in the log. */
  readonly shown?: readonly Media[];
  readonly frontEnd?: FrontEndTurn;
  /** Position in the queue of the session. Lower ones run first. */
  readonly position: number;
  /** Stops the running turn, and runs before all other queued turns. */
  readonly interrupts?: boolean;
  /** Set if the agent has started the turn by itself. Such a turn is recorded only by its events. */
  readonly startedBy?: "agent";
  /** For such a turn, the member who has sent the last prompt. It counts against their limits. */
  readonly chargedTo?: string;
}
