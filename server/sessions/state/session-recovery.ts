import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import { abandonBackground } from "./background-steps.ts";
import { type TurnGuidance, untakenField } from "./guidance.ts";
import { limitTurnText } from "./limit-event.ts";
import type { OpenTurn, ReadTurn } from "./open-turn.ts";
import { endingEvents } from "./open-work.ts";
import { resolution } from "./request-steps.ts";
import { type SessionState, type Step, StepBuilder, SYSTEM_USER, turnError } from "./session-state.ts";

/* Steps that complete a log whose last turn has no agent any more. */

/**
 * Ends the turn that a restart of the gateway interrupted. Only here the status changes in a way that `SESSION_STATUS_MOVES` does not
 * list.
 */
export function recover(state: SessionState, interrupted: OpenTurn | null, guidance?: TurnGuidance): Step {
  const builder = new StepBuilder(state);
  if (interrupted !== null) {
    endOpenWork(builder, interrupted, "The gateway was restarted before the tool finished.");
    const failure = { code: "GATEWAY_RESTARTED", message: "The gateway was restarted while the turn ran." } as const;
    builder.emit({ ...turnError(interrupted.turnId, failure, interrupted.usage), ...untakenField(guidance) });
    builder.queueGuidance(interrupted.turnId, guidance);
  }
  const message = "The gateway was restarted before the background work had ended.";
  abandonBackground(builder, { kind: "failed", code: "GATEWAY_RESTARTED", message });
  if (LIVE_SESSION_STATUS.has(state.status)) {
    builder.emit({ type: "session_state", status: "inactive", previous: state.status, reason: "gateway_restarted" });
    builder.set({ status: "inactive" });
  }
  return builder.step();
}

/** Ends the turn that was open at the event from which a session was forked or exported. */
export function endForkedTurn(state: SessionState, openTurn: ReadTurn | null, cause: "forked" | "exported" = "forked"): Step {
  const builder = new StepBuilder(state);
  if (openTurn !== null) {
    endOpenWork(builder, openTurn, `The session was ${cause} before the tool finished.`);
    builder.emit({
      type: "turn_stopped",
      turnId: openTurn.turnId,
      partialText: limitTurnText(openTurn.text),
      usage: { inputTokens: 0, outputTokens: 0 },
    });
  }
  if (state.status === "activating" || state.status === "ready") {
    builder.move("inactive", cause);
  } else if (LIVE_SESSION_STATUS.has(state.status)) {
    if (state.status !== "deactivating") builder.move("deactivating", cause);
    builder.move("inactive", cause);
  }
  return builder.step();
}

function endOpenWork(builder: StepBuilder, { turnId, work, requests }: OpenTurn, reason: string): void {
  for (const request of requests) builder.emit(resolution(request, { dismissed: true }, SYSTEM_USER));
  for (const event of endingEvents(turnId, work, reason)) builder.emit(event);
}
