import type { ModelRetry, StateSnapshot } from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/omit-undefined.ts";
import { limitTurnText } from "./limit-event.ts";
import type { ActiveTurn } from "./session-state.ts";
import { separate, textParts } from "./turn-text.ts";

/** Returns the wait that an event `agent.retrying` reports, without the other fields of the event. */
export function retryIn({ reason, retryAt, message }: ModelRetry): ModelRetry {
  return { reason, retryAt, ...omitUndefined({ message }) };
}

/** Returns the running turn as a snapshot shows it. Pure. */
export function turnSnapshot(active: ActiveTurn, now: number): StateSnapshot["activeTurn"] {
  const { turn, startedAt, text, retry } = active;
  const optional = { separatedText: separate(textParts(active)), retry: retry !== undefined && retry.retryAt > now ? retry : undefined };
  return { turnId: turn.turnId, startedAt, text: limitTurnText(text), ...omitUndefined(optional) };
}
