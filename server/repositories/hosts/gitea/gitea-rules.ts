import { z } from "zod";
import type { PullRequestCheck } from "../../../../generated/gateway/types.ts";
import { type Blocked, blockedBy, CHANGES_REQUESTED, combined, unmetChecks } from "../merge-blockers.ts";

/** The protection of a branch, as every reader sees it. Only administrators get its name. */
export const PROTECTION = z.object({
  required_approvals: z.int(),
  enable_status_check: z.boolean(),
  status_check_contexts: z.array(z.string()).nullish(),
  user_can_merge: z.boolean(),
  effective_branch_protection_name: z.string().optional(),
});
/** The rules that only administrators can read. */
export const HIDDEN_RULES = z.object({
  ignore_stale_approvals: z.boolean().optional(),
  block_on_rejected_reviews: z.boolean(),
  block_on_official_review_requests: z.boolean(),
  block_on_outdated_branch: z.boolean(),
});

type Rules = z.infer<typeof PROTECTION> & z.infer<typeof HIDDEN_RULES>;

/** The properties of a pull request that the rules are about. */
interface MergeCandidate {
  readonly checks: readonly PullRequestCheck[];
  readonly reviews: readonly { state: string; official: boolean; dismissed: boolean; stale: boolean }[];
  readonly isBehind: boolean;
}

/** Returns the hidden rules that the message of a rejected merge reveals. */
export function revealedRules(message: string): z.infer<typeof HIDDEN_RULES> {
  return {
    ignore_stale_approvals: message.includes("enough approvals"),
    block_on_rejected_reviews: message.includes("requested changes"),
    block_on_official_review_requests: message.includes("official review requests"),
    block_on_outdated_branch: message.includes("behind the base branch"),
  };
}

/** Names the rules of a protected branch that a pull request does not meet. */
export function unmetRule(rules: Rules, { checks, reviews, isBehind }: MergeCandidate): Blocked {
  if (!rules.user_can_merge) return blockedBy("permission");
  // The update comes first, because it restarts the checks and can dismiss approvals.
  if (rules.block_on_outdated_branch && isBehind) return blockedBy("behind");
  const byChecks = rules.enable_status_check ? unmetPatterns(rules.status_check_contexts ?? [], checks) : {};
  return combined([unmetReviews(rules, reviews), byChecks]);
}

/** Names the hidden rule that may hold back an automatic merge. Gitea reports no reason for that. */
export function likelyRule(visible: z.infer<typeof PROTECTION>, candidate: MergeCandidate): Blocked {
  const strictest = { block_on_rejected_reviews: true, block_on_official_review_requests: true, block_on_outdated_branch: true };
  const { blocker, message } = unmetRule({ ...visible, ...strictest, ignore_stale_approvals: true }, candidate);
  return blockedBy(blocker, `Gitea has not merged it yet, probably for this reason: ${message}`);
}

function unmetReviews(rules: Rules, reviews: MergeCandidate["reviews"]): Blocked {
  const official = (state: string) => reviews.filter((each) => each.state === state && each.official && !each.dismissed);
  if (rules.block_on_rejected_reviews && official("REQUEST_CHANGES").length > 0) return CHANGES_REQUESTED;
  const needed = rules.required_approvals - official("APPROVED").filter(({ stale }) => !(stale && rules.ignore_stale_approvals)).length;
  if (needed > 0) return blockedBy("review", needed === 1 ? undefined : `It needs ${needed} more approvals.`);
  const isAwaited = rules.block_on_official_review_requests && official("REQUEST_REVIEW").length > 0;
  return isAwaited ? blockedBy("review", "A requested review is missing.") : {};
}

/** Names the required checks that have not passed. Patterns with other wildcards than `*` are left to Gitea. */
function unmetPatterns(patterns: readonly string[], checks: readonly PullRequestCheck[]): Blocked {
  const required = patterns.length === 0 ? ["*"] : patterns.filter((pattern) => !/[[{\\?]/.test(pattern));
  return checks.length === 0 && required.includes("*") ? blockedBy("checks") : unmetChecks(required, checks, matches);
}

/** Whether a name matches a pattern in which `*` is any text. Does not backtrack. */
function matches(pattern: string, name: string): boolean {
  const [first = "", ...parts] = pattern.split("*");
  const last = parts.pop();
  if (last === undefined) return name === pattern;
  let position = first.length;
  for (const part of parts) {
    const found = name.indexOf(part, position);
    if (found < 0) return false;
    position = found + part.length;
  }
  return name.startsWith(first) && name.slice(position).endsWith(last);
}
