import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";

/** An answer to a question or permission request that people can choose. */
export interface Choice {
  readonly label: string;
  /** `allow` lets the agent do something, `reject` does not. */
  readonly effect: "allow" | "reject" | "none";
  readonly answer: RequestAnswer;
}

/** A question or permission request of the agent. */
export interface RequestPost {
  readonly kind: "request";
  readonly requestId: string;
  readonly title: string;
  /** Everything that the agent will do, word for word; empty for a question. */
  readonly details: string;
  /** For each question, its numbered options with their explanations, as lines of plain text. */
  readonly lists?: readonly (readonly string[])[];
  /** Explains how a message answers the questions of `lists`. */
  readonly hint?: string;
  readonly choices: readonly Choice[];
  /** Whether the next message in the thread is the answer. */
  readonly isTyped: boolean;
  /** Null while the request is open. */
  readonly outcome: { readonly text: string; readonly userId: string } | null;
}

/** A part of the agent's answer. */
export interface AnswerPost {
  readonly kind: "answer";
  readonly markdown: string;
  readonly isComplete: boolean;
  /** Title of the tool that runs. */
  readonly activity: string | null;
  /** ID of the turn while it runs. Only its newest part has it. */
  readonly runningTurn?: string;
}

/** A message of the gateway in a thread. */
export type Post =
  /** A prompt that was sent elsewhere. */
  | { readonly kind: "prompt"; readonly userId: string; readonly text: string; readonly writtenBy?: "gateway" }
  | AnswerPost
  | { readonly kind: "note"; readonly text: string }
  | RequestPost;
