import type {
  AnswerQuestionReceived,
  ChangeQueuedTurnReceived,
  RunTurnReceived,
  SteerReceived,
  StopTurnReceived,
  TurnsHandlers,
  WithdrawTurnReceived,
} from "../../../generated/gateway/handlers.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { ResponseFor } from "../../core/storage/stored-response.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { sessionArchived } from "../errors.ts";
import type { AcceptedReply, AcceptTerms } from "../runtime/turn-intake.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionsService } from "./sessions-service.ts";

/** Runs, queues, stops and steers turns, and answers questions and permission requests of agents. */
export class TurnsService implements TurnsHandlers<SessionCall> {
  readonly #sessions: Pick<SessionsService, "nameAfter">;

  constructor(sessions: Pick<SessionsService, "nameAfter">) {
    this.#sessions = sessions;
  }

  runTurn(message: RunTurnReceived, call: SessionCall, responseFor?: ResponseFor<AcceptedReply>) {
    // The reply to a client that is behind may have to wait, and the events must not overtake it.
    return this.acceptTurn(message, call, { responseFor, mayStart: call.connection?.isBehind !== true });
  }

  /** Like `runTurn`, but by default the session does not change until the call has replied. */
  async acceptTurn(message: RunTurnReceived, call: SessionCall, terms: AcceptTerms = {}) {
    const { sessionId } = message;
    if (call.session.record.archived) throw sessionArchived(sessionId);
    await call.session.scope.admit(call);
    const { tenantId, userId, pairedDeviceId } = call.membership;
    const accepting = call.session.accept(message, userId, call.connection, { ...terms, pairedDeviceId });
    const { turnId, duplicate, queued, position, pause, begin } = await accepting;
    call.afterReply(begin);
    call.session.naming.exclude(call.connection?.clientId);
    // The turn begins after the reply. A reply that waited for the name would let the next turn overtake this one.
    if (!duplicate) void this.#sessions.nameAfter(message.text, call.session, tenantId);
    return {
      messageType: message.type,
      sessionId,
      turnId,
      ...omitUndefined({ duplicate, queued, position, pause }),
    };
  }

  async changeQueuedTurn({ type, sessionId, turnId, text, position }: ChangeQueuedTurnReceived, call: SessionCall) {
    await call.session.scope.admit(call);
    const moved = await call.session.queue.change(turnId, omitUndefined({ text, position }), call.membership.userId);
    // The turn may have started while the change was being committed.
    return { messageType: type, sessionId, turnId, ...(moved === 0 ? {} : { queued: true, position: moved }) };
  }

  async withdrawTurn({ type, sessionId, turnId }: WithdrawTurnReceived, call: SessionCall) {
    await call.session.queue.withdraw(turnId, call.membership.userId);
    return { messageType: type, sessionId, turnId };
  }

  /** @param responseFor returns the response to store with the change, by the ID of the turn; null if the request has no key */
  async stopTurn({ type, sessionId, turnId: only }: StopTurnReceived, call: SessionCall, responseFor?: ResponseFor<string>) {
    const turnId = await call.session.turn.stop(call.membership.userId, responseFor, only);
    return { messageType: type, sessionId, turnId };
  }

  async steer({ type, sessionId, content }: SteerReceived, call: SessionCall, responseFor?: ResponseFor<string>) {
    await call.session.scope.admit(call);
    const turnId = await call.session.turn.steer(content, call.membership.userId, responseFor);
    return { messageType: type, sessionId, turnId };
  }

  /** @param responseFor returns the response to store with the change, by the ID of the question; null if the request has no key */
  async answerQuestion(
    { type, sessionId, requestId, answers, optionId, dismissed }: AnswerQuestionReceived,
    call: SessionCall,
    responseFor?: ResponseFor<string>,
  ) {
    await call.session.scope.admit(call);
    const answer = { dismissed, ...omitUndefined({ answers, optionId }) };
    await call.session.turn.answer(requestId, answer, call.membership.userId, responseFor);
    return { messageType: type, sessionId };
  }
}

/** REST operations of `/api/v1/sessions/{sessionId}/queue`. */
export class SessionQueueOperations implements rest.SessionQueueOperations<SessionCall> {
  readonly #turns: TurnsService;

  constructor(turns: TurnsService) {
    this.#turns = turns;
  }

  async list(_input: rest.SessionQueueListInput, { session }: SessionCall) {
    const items = session.queue.turns;
    const pause = session.state.pause?.shown;
    await session.log.whenPersisted();
    return { status: 200, body: { items, ...omitUndefined({ pause }) } } as const;
  }

  async update({ sessionId, turnId, body }: rest.SessionQueueUpdateInput, call: SessionCall) {
    const receipt = await this.#turns.changeQueuedTurn({ ...body, type: "change_queued_turn", sessionId, turnId }, call);
    const { queued, position } = receipt;
    return { status: 200, body: { turnId: receipt.turnId, ...omitUndefined({ queued, position }) } } as const;
  }

  async withdraw({ sessionId, turnId }: rest.SessionQueueWithdrawInput, call: SessionCall) {
    await this.#turns.withdrawTurn({ type: "withdraw_turn", sessionId, turnId }, call);
    return { status: 204 } as const;
  }
}
