import type * as rest from "../../generated/gateway/operations.ts";
import { omitUndefined } from "../core/util/omit-undefined.ts";
import type { SessionCall } from "./session-call.ts";
import type { TurnsService } from "./turns-service.ts";

/** REST operations of `/api/v1/sessions/{sessionId}/queue`. */
export class SessionQueueOperations implements rest.SessionQueueOperations<SessionCall> {
  readonly #turns: TurnsService;

  constructor(turns: TurnsService) {
    this.#turns = turns;
  }

  async list(_input: rest.SessionQueueListInput, { session }: SessionCall) {
    const items = session.queue.turns;
    await session.log.whenPersisted();
    return { status: 200, body: { items } } as const;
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
