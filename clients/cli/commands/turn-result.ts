import type { TurnEnd } from "#sdk";
import { changeOf, type RequestItem, type TurnView, textOf } from "#sdk/view";

/** Returns what `run --json` prints. Pure. */
export function turnResult(sessionId: string, turn: TurnView | undefined, end: TurnEnd) {
  const { items = [], files = [], usage } = turn ?? {};
  return {
    sessionId,
    turnId: end.turnId,
    outcome: TURN_OUTCOMES[end.type],
    ...(end.type === "turn_complete" ? { stopReason: end.stopReason } : {}),
    ...(end.type === "turn_error" ? { error: { code: end.code, message: end.message, retryable: end.retryable } } : {}),
    text: textOf({ items }),
    files: files.flatMap((file) => {
      const change = changeOf(file);
      return change === null ? [] : [{ path: file.path, change }];
    }),
    requests: items.flatMap((item) => (item.type === "request" ? [requestResult(item)] : [])),
    usage,
  };
}

function requestResult({ request, answer }: RequestItem) {
  if (request?.type === "permission_requested") {
    return { permission: request.title, approved: answer?.type === "approval_resolved" && answer.approved };
  }
  return { question: request?.question, dismissed: answer?.type !== "question_answered" || answer.dismissed };
}

const TURN_OUTCOMES = { turn_complete: "complete", turn_stopped: "stopped", turn_error: "failed" } as const;
