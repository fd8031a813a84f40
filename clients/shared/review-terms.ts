import type { AutoReview, ReviewEstimate, Session } from "#sdk";
import { creditText } from "./cost-text.ts";
import { counted } from "./counted.ts";

/** Whether a review has created a session for its reviewer. Pure. */
export function isReviewer({ attemptOf, metadata }: Session): boolean {
  return attemptOf !== undefined && "review" in metadata;
}

/** Describes the size, the credits and the credentials of a review. Pure. */
export function estimateText(reviewer: string, { changes, promptTokens, reservedCredits, withholdsAccounts }: ReviewEstimate): string {
  const files = counted(changes.files, "file");
  const tokens = promptTokens.toLocaleString("en", { maximumSignificantDigits: 2 });
  const credits = reservedCredits === undefined ? "" : ` and reserves ${creditText(reservedCredits)}`;
  const accounts = withholdsAccounts
    ? " Somebody else has directed this session, so it gets none of your keys, sign-ins and MCP connections."
    : "";
  return `${reviewer} reviews ${files} (+${changes.additions} −${changes.deletions}, a prompt of about ${tokens} tokens)${credits}.${accounts}`;
}

/** Describes what a reviewer may do. Pure. */
export function rightsText(permissions: "ask" | "allow" | "reject", isSandboxed: boolean): string {
  const policy = {
    ask: "Its permission requests wait for an answer",
    allow: "It runs commands without asking",
    reject: "Its permission requests are rejected",
  };
  return `${policy[permissions]}, and it has ${isSandboxed ? "a" : "no"} sandbox.`;
}

/** Describes the automatic reviews of a repository. Pure. */
export function autoReviewText({ agentType, maxRounds, maxCost }: AutoReview, reviewer = agentType): string {
  const rounds = maxRounds === 0 ? "findings wait for a person" : `up to ${counted(maxRounds, "round")} of fixes`;
  return `by ${reviewer}, ${rounds}${maxCost === undefined ? "" : `, at most ${creditText(maxCost)}`}`;
}
