import type { TurnRequest } from "../../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { SessionCall } from "../../session-call.ts";
import type { OpenRequest } from "../../state/session-state.ts";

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

/** Answers the open requests of a turn in the name of the caller, as far as the policy does. */
export function answerRequests(call: SessionCall, turnId: string, policy: RequestPolicy): void {
  const { session, membership } = call;
  for (const request of session.state.requests.values()) {
    const answer = request.turnId === turnId ? answerByPolicy(request, policy) : null;
    if (answer === null) continue;
    session.turn.answer(request.requestId, { ...answer, byPolicy: true }, membership.userId).catch((error: unknown) => {
      // It was answered already, or waits for somebody who may approve.
      const isExpected = error instanceof GatewayError && ["QUESTION_NOT_FOUND", "FORBIDDEN"].includes(error.code);
      if (!isExpected) call.logger.warn({ sessionId: session.record.id, error }, "answering a request by policy failed");
    });
  }
}
