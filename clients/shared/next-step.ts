import type { BranchState, ChangedFilePage, CommitDelivered, DeliveryWays, RestClient, Session, SessionPullRequest } from "#sdk";
import { readChoice, rememberChoice } from "./choices.ts";

/** A way to deliver the work of a session. Each but `apply` commits it first; `commit` does only that. */
export type Way = DeliveryWays["ways"][number] | "commit";

/** A step that meets a rule which blocks the merge of a pull request. `resolve` is for conflicts. */
export type UnblockingStep = "resolve" | "update" | "ready" | "rerun" | "resolveThreads" | "requestReview";

/** A way to deliver, or one of the steps that follow it. `pull` is an update from the pushed branch. */
export type Step = Way | UnblockingStep | "pull" | "feedback" | "mergePullRequest" | "archive";

/** The facts that decide the next step. */
export interface Situation {
  readonly session: Pick<Session, "source" | "pullRequest">;
  /** The possible ways, the preferred one first. */
  readonly ways: readonly Way[];
  /** The changes of the whole branch. */
  readonly changes: Pick<ChangedFilePage, "head" | "checkpoint" | "hasUncommitted" | "onlyPersonalUncommitted" | "commits">;
  /** Null while it is unknown. */
  readonly branch: Pick<BranchState, "head" | "base" | "folder" | "pushed" | "operation" | "isPushed"> | null;
  /** The known deliveries of the session, oldest first. */
  readonly deliveries: readonly Pick<CommitDelivered, "how" | "commit">[];
  /** The known states that its pull requests have had. */
  readonly history: readonly Pick<SessionPullRequest, "number" | "state" | "commit">[];
}

/** Returns the next step for the work of a session; undefined if none is left, or it waits for others. Pure. */
export function nextStep(situation: Situation): Step | undefined {
  const { session, changes, branch } = situation;
  const { pullRequest } = session;
  if (branch?.operation !== undefined) return "resolve";
  const way = usualWay(situation);
  const conflicts = (way === "merge" ? (branch?.folder ?? branch?.base) : branch?.base)?.conflicts ?? [];
  if (hasWork(changes) && way !== "apply") return way === "merge" && conflicts.length > 0 ? "resolve" : way;
  if (isMerged(situation) && !hasWork(changes)) return "archive";
  if (isUndelivered(way, situation)) return way === "merge" && conflicts.length > 0 ? "resolve" : way;
  if (pullRequest?.state !== "open") return undefined;
  if (branch?.pushed !== undefined && lacksCommit(situation)) return "pull";
  const { feedback, merge } = pullRequest;
  if (conflicts.length > 0 || merge?.blocker === "conflict") return "resolve";
  if (feedback !== undefined && feedback.comments + feedback.checks > 0) return "feedback";
  // The server may not have noticed the last push yet.
  if (merge === undefined || changes.commits.some(({ commit }) => commit === pullRequest.commit && commit !== changes.head))
    return undefined;
  if (merge.blocker !== undefined) return unblockingStep(pullRequest);
  return pullRequest.checksProblem === undefined && merge.autoMerge !== "enabled" ? "mergePullRequest" : undefined;
}

/** Whether the pull request has a commit that the session lacks, as after a colleague's push or a rewind. Pure. */
export function lacksCommit({ session: { pullRequest }, changes, branch }: Pick<Situation, "session" | "changes" | "branch">): boolean {
  if (pullRequest === undefined || pullRequest.commit === changes.head) return false;
  if (changes.commits.some(({ commit }) => commit === pullRequest.commit)) return false;
  // The session may have rebased it.
  return branch?.pushed?.commit !== pullRequest.commit || branch.pushed.behind > 0;
}

/** Returns the step that removes the blocker of a pull request; undefined if it has none, or waits for others. Pure. */
export function unblockingStep({ merge, checks }: SessionPullRequest): UnblockingStep | undefined {
  const isRunning = checks.some(({ state }) => state === "pending");
  const rerun = !isRunning && checks.some(({ canRerun, optional }) => canRerun && !optional) ? "rerun" : undefined;
  switch (merge?.blocker) {
    case "conflict":
      return "resolve";
    case "behind":
      return "update";
    case "draft":
      return "ready";
    case "checks":
      return rerun;
    case "review":
      if (merge.needsResolvedThreads) return "resolveThreads";
      // `blocker` is only one of the unmet rules.
      return merge.requestedReviewers === undefined ? "requestReview" : rerun;
    default:
      return undefined;
  }
}

/** Whether a pull request waits for something that needs no new commit, and its server can merge it afterwards. Pure. */
export function offersAutoMerge(pullRequest: SessionPullRequest | undefined): boolean {
  const { autoMerge, blocker } = pullRequest?.merge ?? {};
  return autoMerge === "available" && (blocker === "checks" || blocker === "review" || blocker === "other");
}

/** Returns the way of the session's open pull request, else the preferred one. Pure. */
export function usualWay({ session, ways }: Pick<Situation, "session" | "ways">): Way {
  const updating = updatedSource(session) !== undefined ? "push" : ownPullRequest(session) && "pull_request";
  return ways.find((way) => way === updating) ?? ways[0] ?? "commit";
}

/** Returns the ways that have something to deliver. Pure. */
export function possibleWays({ ways, changes }: Pick<Situation, "ways" | "changes">): Way[] {
  return [...(hasWork(changes) || changes.commits.length > 0 ? ways : []), ...(changes.hasUncommitted ? (["commit"] as const) : [])];
}

/** Whether some of the session's own work is not committed. Pure. */
export function hasWork({ hasUncommitted, onlyPersonalUncommitted }: Situation["changes"]): boolean {
  return hasUncommitted && !onlyPersonalUncommitted;
}

/** Returns the open pull request of the session's own branch; undefined if there is none. Pure. */
export function ownPullRequest({ source, pullRequest }: Situation["session"]): Session["pullRequest"] {
  return pullRequest?.state === "open" && pullRequest.number !== source?.pullRequest ? pullRequest : undefined;
}

/** Returns the number of the pull request that a session began from, if a push updates it. Pure. */
export function updatedSource(session: Situation["session"]): number | undefined {
  const { source, pullRequest } = session;
  const isReplaced = pullRequest !== undefined && (pullRequest.state !== "open" || ownPullRequest(session) !== undefined);
  return source?.remote === undefined || source.head === undefined || isReplaced ? undefined : source.pullRequest;
}

function isMerged({ session: { pullRequest }, changes, branch, deliveries, history }: Situation): boolean {
  if (deliveries.some(({ how, commit }) => how === "merge" && commit === changes.head)) return true;
  if (pullRequest?.state !== "merged") return false;
  if (pullRequest.commit === changes.head || changes.commits.length === 0) return true;
  if (branch?.head !== changes.head) return false;
  if (branch.base?.ahead === 0) return true;
  // After a squash, only the merged branch contains the session's commits, and it may be deleted.
  if (branch.pushed?.commit === pullRequest.commit) return branch.pushed.ahead === 0;
  if (changes.commits.some(({ commit }) => commit === pullRequest.commit)) return false;
  return history.some(({ number, state, commit }) => number === pullRequest.number && state === "open" && commit === changes.head);
}

function isUndelivered(way: Way, { session, changes, branch, deliveries }: Situation): boolean {
  const has = (how: string, delivered: string | null) => deliveries.some((each) => each.how === how && each.commit === delivered);
  if (way === "commit" || (changes.commits.length === 0 && !hasWork(changes))) return false;
  if (way === "apply") return !has(way, changes.checkpoint);
  // The pull request that the session began from has its commits, too.
  if (way === "pull_request" && session.pullRequest?.state === "open" && session.pullRequest.commit === changes.head) return false;
  const isPushed = has("push", changes.head) || session.pullRequest?.commit === changes.head;
  const isAtOwnBranch = branch?.head === changes.head && branch.isPushed;
  if (way === "push") return !isPushed && (updatedSource(session) !== undefined || !isAtOwnBranch);
  if (way === "pull_request") return ownPullRequest(session) === undefined || !(isPushed || isAtOwnBranch);
  return !has(way, changes.head);
}

/** Reads the ways of a session, with the one that the user has chosen for its repository first. @throws GatewayError */
export async function readWays(rest: RestClient, session: Session): Promise<DeliveryWays> {
  const [{ body }, chosen] = await Promise.all([
    rest.sessionDeliveryWays.read({ sessionId: session.id }),
    readChoice(rest, session, "delivery"),
  ]);
  return { ...body, ways: body.ways.toSorted((a, b) => Number(b === chosen) - Number(a === chosen)) };
}

/** Stores a way as the user's choice for the session's repository, unless a pull request decides it. Never rejects. */
export async function rememberWay(rest: RestClient, session: Session, way: Way): Promise<void> {
  if (way === "commit" || session.pullRequest?.state === "open" || updatedSource(session) !== undefined) return;
  await rememberChoice(rest, session, "delivery", way);
}
