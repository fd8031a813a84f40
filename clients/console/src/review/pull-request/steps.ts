import { signal } from "@preact/signals";
import type { Session, SessionPullRequest } from "#sdk";
import type { UnblockingStep } from "../../../../shared/next-step.ts";
import { client, may } from "../../gateway/client.ts";
import { mayChange } from "../../gateway/may-change.ts";
import { rest } from "../../gateway/rest.ts";
import { counted } from "../../page/format.ts";
import { showBranch } from "../branch/branch-state.ts";

/** The text of a button, and its effect. */
export type StepAction = readonly [label: string, run: () => Promise<unknown>];

/** A step of a pull request, besides sending its feedback and merging it. */
export type PullRequestStep = UnblockingStep | "cancelAutoMerge" | "deleteBranch";

/** The step whose dialog is open. */
export const stepDialog = signal<"requestReview" | "resolveThreads" | null>(null);

/** IDs of the sessions whose merged branch this page is deleting. */
export const deletingBranches = signal<readonly string[]>([]);

/** Returns the action of a step; undefined if it does not apply, or the person may not take it. */
export function stepAction(session: Session, step: PullRequestStep | undefined): StepAction | undefined {
  const { id: sessionId, pullRequest } = session;
  if (pullRequest === undefined || step === undefined) return undefined;
  const { state, base, checks, merge, canDeleteBranch } = pullRequest;
  const requests = rest.sessionPullRequests;
  if (step === "deleteBranch") {
    const isOffered = canDeleteBranch && !deletingBranches.value.includes(sessionId) && mayChange({ ...session, archived: false });
    return isOffered ? ["Delete the branch", () => deleteBranch(sessionId)] : undefined;
  }
  if (state !== "open" || !mayChange(session)) return undefined;
  switch (step) {
    case "resolve":
    case "update":
      return [`Update from ${base}`, async () => showBranch(sessionId, "base")];
    case "ready":
      return ["Mark as ready", () => markReady(sessionId)];
    case "rerun":
      return checks.some(({ canRerun }) => canRerun)
        ? ["Run checks again", () => requests.rerunChecks({ sessionId, body: {} })]
        : undefined;
    case "resolveThreads":
      return ["Resolve threads", () => showDialog(step)];
    case "requestReview":
      return ["Request a review", () => showDialog(step)];
    case "cancelAutoMerge":
      if (merge?.autoMerge !== "enabled" || !mayMerge(session)) return undefined;
      return ["Turn off auto-merge", () => requests.cancelAutoMerge({ sessionId })];
  }
}

async function showDialog(step: typeof stepDialog.value): Promise<void> {
  stepDialog.value = step;
}

async function markReady(sessionId: string): Promise<void> {
  // Somebody may have changed it at the server since the last poll.
  const { state, commit, title } = (await rest.sessionPullRequests.read({ sessionId })).body;
  if (state === "open") await rest.sessionPullRequests.propose({ sessionId, body: { commit, title, draft: false } });
  await rest.sessionPullRequests.read({ sessionId });
}

/** Whether an open pull request has feedback that the agent has not received. Pure. */
export function hasNewFeedback({ state, feedback }: SessionPullRequest): boolean {
  return state === "open" && feedback !== undefined && feedback.comments + feedback.checks > 0;
}

/** Whether the person may ask for a merge. The server may still not allow it. */
export function mayMerge(session: Session): boolean {
  return session.pullRequest?.state === "open" && mayChange(session) && may("credential:manage");
}

export function mayArchive(session: Session): boolean {
  return !session.archived && may("session:archive");
}

/** Returns the text of a button that sends the new feedback. Pure. */
export function feedbackLabel({ feedback }: SessionPullRequest): string {
  const { comments = 0, checks = 0 } = feedback ?? {};
  const parts = [comments > 0 && counted(comments, "comment"), checks > 0 && counted(checks, "failed check")];
  return `Send ${parts.filter(Boolean).join(" and ")}`;
}

/** Sends threads and failed checks to the agent, by default the new ones. */
export async function sendFeedback(sessionId: string, ids?: string[]): Promise<void> {
  await rest.sessionPullRequests.sendFeedback({ sessionId, body: ids === undefined ? {} : { ids } });
}

export async function deleteBranch(sessionId: string): Promise<void> {
  deletingBranches.value = [...deletingBranches.value, sessionId];
  try {
    await rest.sessionPullRequests.deleteBranch({ sessionId });
  } finally {
    deletingBranches.value = deletingBranches.value.filter((id) => id !== sessionId);
  }
}

export async function archiveSession(sessionId: string): Promise<void> {
  await client.archiveSession({ sessionId });
}
