import { expect, test } from "vitest";
import type { SessionDriver } from "../agent/session-driver.ts";
import { initialState, NO_USAGE, type SessionState } from "../state/session-state.ts";
import { type ContinuedTurn, passOn } from "./continue-session.ts";

const TURN: ContinuedTurn = {
  turn: { turnId: "t", text: "go", userId: "ada", position: 0 },
  startedAt: 0,
  text: "",
  usage: null,
  guidance: { pieces: ["early", "first", "second"].map((content) => ({ content, userId: "ada" })), inPrompt: 1, beforeStep: 1, taken: 1 },
  answers: new Map(),
  work: { toolCalls: [], terminals: [], thought: null },
  requests: [],
};

/** Returns what an agent is told that has received a turn, and some guidance. */
function told(turnId: string | null, steered: number): string[] {
  const calls: string[] = [];
  const driver = {
    prompt: async ({ text }) => void calls.push(text),
    steer: (content) => void calls.push(content),
  } satisfies Partial<SessionDriver> as Partial<SessionDriver> as SessionDriver;
  const active = { turn: TURN.turn, phase: "prompted", startedAt: 0, text: "", work: TURN.work, usage: NO_USAGE } as const;
  const state: SessionState = { ...initialState("running", [], null, []), active };
  passOn(driver, state, { sessionId: "s", turnId, isRunning: true, isStopping: false, steered, asking: [] }, TURN);
  return calls;
}

test("an agent is told what its gateway could not pass on any more: the prompt, and guidance", () => {
  expect(told("t", 2)).toEqual([]);
  expect(told("t", 1)).toEqual(["second"]);
  expect(told("earlier", 3)).toEqual(["go", "first", "second"]);
});
