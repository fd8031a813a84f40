import type { TurnRequest } from "../../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionCall } from "../../session-call.ts";
import type { OpenRequest } from "../../state/session-state.ts";
import { nullIfDenied } from "./member-call.ts";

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

/** Returns a call in the name of the member for whom a turn runs. @throws GatewayError if they or their API key have lost access */
export type CurrentCall = () => Promise<SessionCall>;

/**
 * Answers the open requests of a turn in the name of its member, as far as the policy does. Returns false if the member has lost access:
 * the requests then stay open for somebody else.
 */
export async function answerRequests(
  session: SessionRuntime,
  turnId: string,
  policy: RequestPolicy,
  currentCall: CurrentCall,
): Promise<boolean> {
  // A request that arrives during the check of access needs its own check.
  const answers = [...session.state.requests.values()].flatMap((request) => {
    const answer = request.turnId === turnId ? answerByPolicy(request, policy) : null;
    return answer === null ? [] : [{ requestId: request.requestId, answer }];
  });
  if (answers.length === 0) return true;
  const call = await currentCall().catch(nullIfDenied);
  if (call === null) return false;
  for (const { requestId, answer } of answers) {
    session.turn.answer(requestId, { ...answer, byPolicy: true }, call.membership.userId).catch((error: unknown) => {
      // It was answered already, or waits for somebody who may approve.
      const isExpected = error instanceof GatewayError && ["QUESTION_NOT_FOUND", "FORBIDDEN"].includes(error.code);
      if (!isExpected) call.logger.warn({ sessionId: session.record.id, error }, "answering a request by policy failed");
    });
  }
  return true;
}
