import type { Session, SessionPullRequest } from "#sdk";
import { client, may } from "../../gateway/client.ts";
import { mayChange } from "../../gateway/may-change.ts";
import { rest } from "../../gateway/rest.ts";
import { counted } from "../../page/format.ts";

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

export async function archiveSession(sessionId: string): Promise<void> {
  await client.archiveSession({ sessionId });
}
