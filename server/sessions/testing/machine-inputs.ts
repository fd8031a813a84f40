import { expect } from "vitest";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { SESSION_STATUS_MOVES } from "../../../generated/gateway/state-machines.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { type Input, step } from "../state/session-machine.ts";
import { type Effect, initialState, type SessionState } from "../state/session-state.ts";

export const turn = (id: string, position: number, interrupts = false): AcceptedTurn => ({
  turnId: id,
  text: `text of ${id}`,
  userId: "ada",
  position,
  ...(interrupts ? { interrupts } : {}),
});

/** Applies inputs one after the other, and collects all events and effects. */
export function play(inputs: readonly Input[], start: SessionState = initialState()) {
  let state = start;
  const events: DurableEventBody[] = [];
  const effects: Effect[] = [];
  for (const [index, input] of inputs.entries()) {
    const next = step(state, input, 1000 + index);
    state = next.state;
    events.push(...next.events);
    effects.push(...next.effects);
  }
  return { state, events, effects, types: events.map(({ type }) => type) };
}

export const TURN_ENDS = new Set(["turn_complete", "turn_stopped", "turn_error"]);
export const accepted = (id: string, position = 1, interrupts = false): Input => ({
  kind: "accepted",
  turn: turn(id, position, interrupts),
});
export const complete: Extract<Input, { kind: "finished" }>["outcome"] = { kind: "complete", stopReason: "end_turn" };
export const running: Input[] = [accepted("t1"), { kind: "activated" }];
export const question: Extract<Input, { kind: "ask" }> = {
  kind: "ask",
  turnId: "t1",
  request: { type: "question_requested", turnId: "t1", requestId: "q1", question: "Which one?" },
};
export const permission: Extract<Input, { kind: "ask" }> = {
  kind: "ask",
  turnId: "t1",
  request: {
    type: "permission_requested",
    turnId: "t1",
    requestId: "p1",
    title: "Run it?",
    options: [
      { optionId: "yes", name: "Yes", kind: "allow_once" },
      { optionId: "no", name: "No", kind: "reject_once" },
    ],
  },
};

export const settings = (currentModeId: string) => ({
  modes: { currentModeId, available: [{ modeId: "ask", name: "Ask" }] },
  options: [{ optionId: "loud", name: "Loud", kind: "boolean" as const, value: true }],
});
export const activate: Input = { kind: "activate" };
export const activated: Input = { kind: "activated" };

export const flooding: Input = { kind: "failed", turnId: null, code: "AGENT_FAILED", message: "It floods." };

export const activityStarted: Input = { kind: "unprompted_activity", turnId: "own" };

export const use = (event: DurableEventBody & { turnId: string }): Input => ({ kind: "update", event }) as Input;

/** Checks that every change of the status is allowed by the spec. */
export function checkMoves(start: SessionState["status"], events: readonly DurableEventBody[]): void {
  let status = start;
  for (const event of events) {
    if (event.type !== "session_state") continue;
    expect(event.previous).toBe(status);
    expect(SESSION_STATUS_MOVES[event.previous]).toContain(event.status);
    status = event.status;
  }
}
