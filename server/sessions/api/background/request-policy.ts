import type { TurnRequest } from "../../../../generated/gateway/types.ts";
import type { AgentPermission } from "../../../agents/runtime/agent-runtime.ts";
import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionCall } from "../../session-call.ts";
import type { OpenRequest } from "../../state/session-state.ts";
import { nullIfDenied } from "./member-call.ts";

export type RequestPolicy = Required<Pick<TurnRequest, "permissions" | "questions">>;

/** A policy with exceptions. */
export interface SelectivePolicy extends RequestPolicy {
  /** Selects requests that are allowed once, although `permissions` leaves them open. */
  readonly allows?: ((request: AgentPermission) => Promise<boolean>) | undefined;
}

const DISMISSED: RequestAnswer = { dismissed: true };

/** Whether a policy leaves a request to a person. Pure. */
export function isLeftOpen({ type }: Pick<OpenRequest, "type">, { permissions, questions }: RequestPolicy): boolean {
  return (type === "question_requested" ? questions : permissions) === "ask";
}

/** Returns the answer to a request of the agent; null to leave it open. Never chooses an option that would outlast the turn. Pure. */
function answerByPolicy(request: OpenRequest, policy: RequestPolicy): RequestAnswer | null {
  if (isLeftOpen(request, policy)) return null;
  if (request.type === "question_requested") return DISMISSED;
  const optionOf = (wanted: string) => request.options.find(({ kind }) => kind === wanted);
  // Agents take a dismissal as the end of the turn, but continue after a rejection.
  const option = optionOf(`${policy.permissions}_once`) ?? optionOf("reject_once");
  return option === undefined ? DISMISSED : { dismissed: false, optionId: option.optionId };
}

async function answerByException(request: OpenRequest, { allows }: SelectivePolicy): Promise<RequestAnswer | null> {
  if (request.type !== "permission_requested") return null;
  const once = request.options.find(({ kind }) => kind === "allow_once");
  return once !== undefined && (await allows?.(request)) ? { dismissed: false, optionId: once.optionId } : null;
}

/** Returns a call in the name of the member for whom a turn runs. @throws GatewayError if they or their API key have lost access */
export type CurrentCall = () => Promise<SessionCall>;

/**
 * Answers the open requests of a turn in the name of its member, as far as the policy does. If the member has lost access or may not
 * approve, the requests stay open for somebody else.
 */
export async function answerRequests(
  session: SessionRuntime,
  turnId: string,
  policy: SelectivePolicy,
  currentCall: CurrentCall,
): Promise<void> {
  const answers: { requestId: string; answer: RequestAnswer }[] = [];
  // A request that arrives during the check of access needs its own check.
  for (const request of [...session.state.requests.values()].filter((open) => open.turnId === turnId)) {
    const answer = answerByPolicy(request, policy) ?? (await answerByException(request, policy));
    if (answer !== null) answers.push({ requestId: request.requestId, answer });
  }
  const call = answers.length === 0 ? null : await currentCall().catch(nullIfDenied);
  if (call === null) return;
  const sent = answers.map(({ requestId, answer }) =>
    session.turn.answer(requestId, { ...answer, byPolicy: true }, call.membership.userId).catch((error: unknown) => {
      // It was answered already, or waits for somebody who may approve.
      const isExpected = error instanceof GatewayError && ["QUESTION_NOT_FOUND", "FORBIDDEN"].includes(error.code);
      if (!isExpected) call.logger.warn({ sessionId: session.record.id, error }, "answering a request by policy failed");
    }),
  );
  await Promise.all(sent);
}
