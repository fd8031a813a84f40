import type { ModelRetry, StateSnapshot } from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/omit-undefined.ts";
import { limitTurnText } from "./limit-event.ts";
import type { ActiveTurn } from "./session-state.ts";

/** Returns the wait that an event `agent.retrying` reports, without the other fields of the event. */
export function retryIn({ reason, retryAt, message }: ModelRetry): ModelRetry {
  return { reason, retryAt, ...omitUndefined({ message }) };
}

/** Returns the running turn as a snapshot shows it. Pure. */
export function snapshotOf({ turn, startedAt, text, retry }: ActiveTurn, now: number): StateSnapshot["activeTurn"] {
  return { turnId: turn.turnId, startedAt, text: limitTurnText(text), ...(retry !== undefined && retry.retryAt > now ? { retry } : {}) };
}
