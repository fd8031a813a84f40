import type { PullRequestCheck, SessionPullRequest } from "#sdk";

/** The result of a check, as people read it. */
export type CheckResult = PullRequestCheck["state"] | "cancelled" | "allowed to fail";

export const LACKED_COMMIT = "The pull request has a commit that the session lacks.";

/** Pure. */
export function checkResult({ state, optional, cancelled }: PullRequestCheck): CheckResult {
  return cancelled ? "cancelled" : optional ? "allowed to fail" : state;
}

/** Returns the result that stands for all checks; undefined if none has run. Pure. */
export function overallResult({ checks, checksProblem }: SessionPullRequest): CheckResult | "unreadable" | undefined {
  const results = [...checks.map(checkResult), checksProblem && "unreadable"];
  return (["failed", "unreadable", "pending", "cancelled", "passed"] as const).find((result) => results.includes(result));
}

/** Returns sentences on what an open pull request waits for. They contain text of its server. Pure. */
export function waitingNotes({ state, merge, checksProblem }: SessionPullRequest): string[] {
  if (state !== "open") return [];
  return [
    merge?.removedFromQueue,
    merge?.autoMerge === "enabled" ? "Auto-merge is on." : undefined,
    merge?.message,
    merge?.requestedReviewers && `A review is requested from ${merge.requestedReviewers.join(", ")}.`,
    checksProblem,
  ].filter((note) => note !== undefined);
}

/** Splits a typed list of reviewers, and drops the `@` of mentions. Pure. */
export function reviewerNames(text: string): string[] {
  return text.match(/[^\s,@][^\s,]*/g) ?? [];
}
