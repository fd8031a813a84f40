import type { MergeBlocker, MergeStatus, PullRequestCheck } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";

/** The fields of a `MergeStatus` that explain a blocker. Empty if there is none. */
export type Blocked = Pick<MergeStatus, "blocker" | "message" | "needsResolvedThreads">;

const BLOCKERS: Readonly<Record<MergeBlocker, string>> = {
  draft: "It is a draft.",
  conflict: "It conflicts with its base.",
  behind: "It must be updated from its base.",
  checks: "Required checks have not passed.",
  review: "It needs an approval.",
  permission: "The token may not merge into this branch.",
  checking: "The server is still checking whether it can be merged.",
  queued: "It is in the merge queue.",
  other: "A rule of the repository prevents the merge.",
};
/** Maximum length of all names of checks in a message, which becomes part of error messages. */
const MAX_NAMES_LENGTH = 200;

export const CHANGES_REQUESTED: Blocked = blockedBy("review", "A reviewer has requested changes.");
export const OPEN_THREADS: Blocked = { ...blockedBy("review", "Open conversations must be resolved."), needsResolvedThreads: true };

/** Returns the fields of a `MergeStatus` for a blocker, or for none. */
export function blockedBy(blocker: MergeBlocker | undefined, message?: string): Blocked {
  return blocker === undefined ? {} : { blocker, message: message ?? BLOCKERS[blocker] };
}

/** Returns the first blocker, with the messages of all. */
export function combined(results: readonly Blocked[]): Blocked {
  const unmet = results.filter(({ blocker }) => blocker !== undefined);
  return unmet.length === 0 ? {} : { ...unmet[0], message: unmet.map(({ message }) => message).join(" ") };
}

/** Whether a check meets a rule that requires it. */
export function isSatisfied({ state, cancelled }: PullRequestCheck): boolean {
  return state === "passed" || (state === "skipped" && !cancelled);
}

/** Names the required checks that have not passed, grouped by their state. @param required names, or patterns for `matches` */
export function unmetChecks(
  required: readonly string[],
  checks: readonly PullRequestCheck[],
  matches = (pattern: string, name: string): boolean => pattern === name,
): Blocked {
  const reported = checks.filter(({ name }) => required.some((pattern) => matches(pattern, name)));
  const groups = Object.entries({
    Failed: reported.filter(({ state }) => state === "failed").map(({ name }) => name),
    Cancelled: reported.filter(({ cancelled }) => cancelled).map(({ name }) => name),
    Pending: reported.filter(({ state }) => state === "pending").map(({ name }) => name),
    "These have not started, or the token cannot see them": required.filter(
      (pattern) => !reported.some(({ name }) => matches(pattern, name)),
    ),
  }).filter(([, names]) => names.length > 0);
  const lists = groups.map(
    ([label, names]) => `${label}: ${shortList([...new Set(names)], Math.floor(MAX_NAMES_LENGTH / groups.length))}.`,
  );
  return lists.length === 0 ? {} : blockedBy("checks", [BLOCKERS.checks, ...lists].join(" "));
}

/** Lists the names that fit into a length, at least one, and counts the others. */
function shortList(names: readonly string[], maxLength: number): string {
  let count = 1;
  while (count < names.length && names.slice(0, count + 1).join(", ").length <= maxLength) count++;
  const list = truncate(names.slice(0, count).join(", "), maxLength);
  return count < names.length ? `${list} and ${names.length - count} more` : list;
}
