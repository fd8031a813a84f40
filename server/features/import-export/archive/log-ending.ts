import type { DurableEventBody } from "../../../../generated/gateway/serializers.ts";
import type { SessionStatus } from "../../../../generated/gateway/types.ts";
import type { ReadTurn } from "../../../sessions/state/open-turn.ts";
import { endForkedTurn } from "../../../sessions/state/session-recovery.ts";
import { initialState } from "../../../sessions/state/session-state.ts";

/** Returns the events that end the open turn and the agent of a copied log, so that the copy is at rest. */
export function logEnding(status: SessionStatus, openTurn: ReadTurn | null): readonly DurableEventBody[] {
  return endForkedTurn(initialState(status), openTurn, "exported").events;
}
