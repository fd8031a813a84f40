import type { MergeBlocker, MergeMethod, MergeStatus, PullRequestCheck } from "../../../../generated/gateway/types.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { type Blocked, blockedBy, CHANGES_REQUESTED, combined, isSatisfied, OPEN_THREADS, unmetChecks } from "../merge-blockers.ts";

/** Selection of `MergeFields`. The other events make a removal from the queue obsolete. */
export const MERGE_FIELDS = `isMergeQueueEnabled isInMergeQueue reviewDecision reviewThreads(last: 100) { nodes { isResolved } }
  baseRef { refUpdateRule { requiredStatusCheckContexts requiresConversationResolution requiresLinearHistory requiresSignatures } }
  timelineItems(last: 1, itemTypes: [
    REMOVED_FROM_MERGE_QUEUE_EVENT, ADDED_TO_MERGE_QUEUE_EVENT, PULL_REQUEST_COMMIT, HEAD_REF_FORCE_PUSHED_EVENT
  ]) { nodes { ... on RemovedFromMergeQueueEvent { reason } } }`;

/** Fields of a pull request that only the GraphQL API has. */
export interface MergeFields {
  readonly isMergeQueueEnabled?: boolean;
  readonly isInMergeQueue?: boolean;
  readonly reviewDecision?: string | null;
  readonly reviewThreads?: { readonly nodes: readonly { readonly isResolved: boolean }[] };
  readonly baseRef?: { readonly refUpdateRule: ClassicProtection | null } | null;
  readonly timelineItems?: { readonly nodes: readonly ({ readonly reason?: string | null } | null)[] };
}

interface ClassicProtection {
  readonly requiredStatusCheckContexts?: readonly string[] | null;
  readonly requiresConversationResolution?: boolean;
  readonly requiresLinearHistory?: boolean;
  readonly requiresSignatures?: boolean;
}

/** A rule of a ruleset. */
interface Rule {
  readonly type: string;
  readonly parameters?: {
    readonly [name: string]: unknown;
    readonly merge_method?: string;
    readonly allowed_merge_methods?: readonly string[];
    readonly required_review_thread_resolution?: boolean;
    readonly required_status_checks?: readonly { readonly context: string }[];
  };
}

/** GitHub's responses about a pull request, its repository and the rules of its base. */
export interface MergeFacts extends MergeFields {
  readonly pull: {
    readonly draft?: boolean;
    readonly mergeable_state: string;
    readonly base: { readonly ref: string };
    readonly stack?: { readonly base: { readonly ref: string } } | null;
    readonly auto_merge?: object | null;
    readonly requested_reviewers?: readonly { readonly login: string }[] | null;
    readonly requested_teams?: readonly { readonly slug: string }[] | null;
  };
  readonly settings: Partial<Record<`allow_${"merge_commit" | "squash_merge" | "rebase_merge" | "auto_merge"}`, boolean>> & {
    readonly owner: { readonly login: string };
    readonly permissions?: { readonly pull: boolean; readonly push: boolean };
  };
  readonly rules: readonly Rule[];
  readonly checks: readonly PullRequestCheck[];
}

/** By `mergeable_state`. With `unstable`, only checks that are not required have not passed. */
const BLOCKERS: Readonly<Record<string, MergeBlocker>> = { draft: "draft", dirty: "conflict", behind: "behind", unknown: "checking" };
const REVIEW_DECISIONS: Readonly<Record<string, Blocked>> = { CHANGES_REQUESTED, REVIEW_REQUIRED: blockedBy("review") };
/** Blockers for which an automatic merge can wait. */
const AWAITABLE: readonly unknown[] = ["checks", "review", "behind", "other"] satisfies MergeBlocker[];
/** Rules whose outcome the API does not show, by their type. */
const OTHER_RULES: Readonly<Record<string, string>> = {
  required_signatures: "signed commits",
  required_deployments: "a successful deployment",
  code_scanning: "results of code scanning",
  workflows: "workflows of the organization to pass",
  update: "a special permission for updates",
};

/** Returns the conditions on which GitHub merges a pull request. Pure. */
export function toMergeStatus(facts: MergeFacts): MergeStatus {
  const { pull, settings } = facts;
  const blocked = blockerOf(facts);
  const reviewers = [
    ...(pull.requested_reviewers ?? []).map(({ login }) => login),
    ...(pull.requested_teams ?? []).map(({ slug }) => `${settings.owner.login}/${slug}`),
  ];
  return {
    methods: methodsOf(facts),
    ...blocked,
    ...(facts.isMergeQueueEnabled && { usesQueue: true }),
    ...(reviewers.length > 0 && { requestedReviewers: reviewers }),
    ...(settings.allow_auto_merge && !pull.stack && AWAITABLE.includes(blocked.blocker) && { autoMerge: "available" }),
    ...(pull.auto_merge && { autoMerge: "enabled" }),
    ...omitUndefined({ removedFromQueue: removalOf(facts) }),
  };
}

/** Returns the methods that both the repository and the rules of the base permit. */
function methodsOf({ settings, rules, baseRef }: MergeFacts): MergeMethod[] {
  const isLinear = baseRef?.refUpdateRule?.requiresLinearHistory || rules.some(({ type }) => type === "required_linear_history");
  const allowed = {
    merge: !isLinear && settings.allow_merge_commit,
    squash: settings.allow_squash_merge,
    rebase: settings.allow_rebase_merge,
  };
  const lists = rules.map(({ parameters: rule }) => (rule?.merge_method ? [rule.merge_method.toLowerCase()] : rule?.allowed_merge_methods));
  return (["merge", "squash", "rebase"] as const).filter(
    (method) => allowed[method] !== false && lists.every((list) => list?.includes(method) !== false),
  );
}

function blockerOf(facts: MergeFacts): Blocked {
  const { draft, stack, base, mergeable_state: state } = facts.pull;
  const { permissions } = facts.settings;
  if (facts.isInMergeQueue) return blockedBy("queued");
  // As for the author of a fork. For the token of an App, all permissions can be false.
  if (permissions?.pull && !permissions.push) return blockedBy("permission");
  if (draft) return blockedBy("draft");
  // GitHub would merge those below it too, whose commits the user has not confirmed.
  if (stack && stack.base.ref !== base.ref) return blockedBy("other", `It is stacked on ${base.ref}. Merge that pull request first.`);
  // A queue updates the branch itself.
  if (state !== "blocked" && !(state === "behind" && facts.isMergeQueueEnabled)) return blockedBy(BLOCKERS[state]);
  const unmet = unmetRules(facts);
  if (unmet.blocker !== undefined) return unmet;
  // The need to use the queue can be the only rule. Adding it there bypasses none.
  return facts.isMergeQueueEnabled ? {} : likelyBlocker(facts);
}

function unmetRules({ rules, baseRef, checks, reviewDecision, reviewThreads }: MergeFacts): Blocked {
  const mustResolve =
    baseRef?.refUpdateRule?.requiresConversationResolution || rules.some(({ parameters }) => parameters?.required_review_thread_resolution);
  const ofRulesets = rules.flatMap(({ parameters }) => parameters?.required_status_checks ?? []).map(({ context }) => context);
  return combined([
    mustResolve && reviewThreads?.nodes.some(({ isResolved }) => !isResolved) ? OPEN_THREADS : {},
    REVIEW_DECISIONS[reviewDecision ?? ""] ?? {},
    unmetChecks([...ofRulesets, ...(baseRef?.refUpdateRule?.requiredStatusCheckContexts ?? [])], checks),
  ]);
}

/** Explains a blocked merge that no visible rule accounts for. Not every token sees a classic protection. */
function likelyBlocker({ rules, baseRef, checks, reviewThreads }: MergeFacts): Blocked {
  const classic = baseRef?.refUpdateRule;
  const types = new Set([...rules.map(({ type }) => type), ...(classic?.requiresSignatures ? ["required_signatures"] : [])]);
  const required = [...types].flatMap((type) => OTHER_RULES[type] ?? []);
  if (required.length > 0) return blockedBy("other", `A rule prevents the merge. The base requires ${required.join(", and ")}.`);
  if (!classic && reviewThreads?.nodes.some(({ isResolved }) => !isResolved)) {
    return { ...OPEN_THREADS, message: "A rule prevents the merge, probably that conversations must be resolved." };
  }
  if (classic || types.has("required_status_checks") || checks.every(isSatisfied)) return blockedBy("other");
  return blockedBy("checks", "A rule prevents the merge, probably that checks must pass.");
}

function removalOf({ timelineItems, isInMergeQueue }: MergeFacts): string | undefined {
  const reason = timelineItems?.nodes.at(-1)?.reason;
  // A merge removes it from the queue too.
  if (reason === undefined || isInMergeQueue || /^merged?$/i.test(reason ?? "")) return undefined;
  return safeMessage(`GitHub has removed it from the merge queue${reason ? ` (${reason.replaceAll("_", " ")})` : ""}.`);
}
