import type { TurnRequest } from "../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import type { OpenRequest } from "../../sessions/state/session-state.ts";

export type RequestPolicy = Required<Pick<TurnRequest, "permissions" | "questions">>;

const DISMISSED: RequestAnswer = { dismissed: true };

/** Returns the answer to a request of the agent; null to leave it open. Never chooses an option that would outlast the turn. Pure. */
export function answerByPolicy(request: OpenRequest, { permissions, questions }: RequestPolicy): RequestAnswer | null {
  if (request.type === "question_requested") return questions === "ask" ? null : DISMISSED;
  if (permissions === "ask") return null;
  const optionOf = (wanted: string) => request.options.find(({ kind }) => kind === wanted);
  // Agents take a dismissal as the end of the turn, but continue after a rejection.
  const option = optionOf(`${permissions}_once`) ?? optionOf("reject_once");
  return option === undefined ? DISMISSED : { dismissed: false, optionId: option.optionId };
}
