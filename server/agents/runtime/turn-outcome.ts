import type { ErrorCode, SessionPause } from "../../../generated/gateway/types.ts";

/** Reason why a turn or an agent failed. */
export interface TurnFailure {
  readonly code: ErrorCode;
  readonly message: string;
  /** Set if the agent's provider would reject further turns, too. */
  readonly pause?: SessionPause;
  /** Whether the limit of `pause` applies to all models of the sign-in. */
  readonly limitsSignIn?: boolean;
}

/** Result of a turn. */
export type TurnOutcome =
  | { readonly kind: "complete"; readonly stopReason: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal" }
  | { readonly kind: "cancelled" }
  | ({
      readonly kind: "failed";
      /** Whether the next turn needs a new process of the agent, which reads its key again. */
      readonly needsRestart?: true;
    } & TurnFailure);

/** The user's answer to a question or a permission request. */
export interface RequestAnswer {
  readonly answers?: Readonly<Record<string, unknown>>;
  readonly optionId?: string;
  readonly dismissed: boolean;
  /** Whether the policy of the turn gave the answer, and no person. */
  readonly byPolicy?: boolean;
}
