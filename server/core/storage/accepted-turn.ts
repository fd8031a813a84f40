import type { FrontEndPrompt, InlineAttachment, Media, SessionPause } from "../../../generated/gateway/types.ts";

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

/** The part of a turn that continues the work of another one after a pause. The pause lasts while this turn has not started. */
export interface Resumption {
  readonly pause: SessionPause;
  /** Start of the pause, in Unix milliseconds. */
  readonly since: number;
  /** The turn that has failed. */
  readonly turnId: string;
  /** The agent with which it has failed. */
  readonly agentType: string;
  /** The original request, for another agent. */
  readonly task: Pick<AcceptedTurn, "text" | "attachments" | "shown" | "writtenBy" | "clientTurnId">;
  /** Number of turns that have continued the task, including this one. */
  readonly count: number;
  /** Number of the latest of them that have failed without calling a tool. */
  readonly failures: number;
}

/** An accepted turn. It is recorded before the client gets a reply. */
export interface AcceptedTurn {
  readonly turnId: string;
  /** Idempotency key chosen by the client. */
  readonly clientTurnId?: string;
  readonly text: string;
  readonly userId: string;
  /** Set if the user has sent it from a paired device. */
  readonly pairedDeviceId?: string;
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
  /** Set by `whenLimited: "fail"`. */
  readonly skipsPause?: boolean;
  readonly resumption?: Resumption;
  /** Start of the pause for which the turn has waited, in Unix milliseconds. Set when the turn starts. */
  readonly pausedSince?: number;
  /** Set if the agent has started the turn by itself. Such a turn is recorded only by its events. */
  readonly startedBy?: "agent";
  /** For such a turn, the member who has sent the last prompt. It counts against their limits. */
  readonly chargedTo?: string;
}
