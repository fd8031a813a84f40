import type { ApprovalResolved, QuestionAnswered } from "#sdk";
import type { SessionView } from "#sdk/view";

/** User ID of answers that the gateway gives itself, for example when a turn is stopped. */
export const GATEWAY_USER_ID = "system";

/** Returns the answer that another person gave to a request; null if it is still open, or was answered by this person or by nobody. Pure. */
export function answerOfOthers(
  { requests, turns }: Pick<SessionView, "requests" | "turns">,
  requestId: string,
  userId: string | undefined,
): ApprovalResolved | QuestionAnswered | null {
  if (requests.some((request) => request.requestId === requestId)) return null;
  // The next turn may have started since.
  const items = turns.slice(-2).flatMap((turn) => turn.items);
  const item = items.findLast((candidate) => candidate.type === "request" && candidate.id === requestId);
  const answer = item?.type === "request" ? item.answer : undefined;
  return answer === undefined || answer.userId === userId || answer.userId === GATEWAY_USER_ID ? null : answer;
}
