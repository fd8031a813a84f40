import { expect, test } from "vitest";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { type Input, step } from "./session-machine.ts";
import { initialState, type SessionState } from "./session-state.ts";

const accepted = (turnId: string, position: number, interrupts = false): Input => ({
  kind: "accepted",
  turn: { turnId, text: turnId, userId: "ada", position, ...(interrupts ? { interrupts } : {}) } satisfies AcceptedTurn,
});

function play(inputs: readonly Input[], start = initialState()) {
  let state: SessionState = start;
  const steps = inputs.map((input) => {
    const next = step(state, input, 0);
    state = next.state;
    return next;
  });
  return { state, events: steps.flatMap(({ events }) => events), effects: steps.flatMap(({ effects }) => effects) };
}

/** A running turn, and three that wait. */
const BUSY: Input[] = [accepted("run", 1), { kind: "activated" }, accepted("a", 2), accepted("b", 3), accepted("c", 4)];
const END: Input = { kind: "finished", turnId: "run", outcome: { kind: "complete", stopReason: "end_turn" } };
const move = (turnId: string, position: number): Input => ({ kind: "change_turn", turnId, change: { position }, userId: "bob" });
const order = ({ queue }: SessionState) => queue.map(({ turnId }) => turnId).join("");

test.each([
  ["a", 1, "abc"],
  ["a", 2, "bac"],
  ["a", 3, "bca"],
  ["a", 9, "bca"],
  ["c", 1, "cab"],
  ["b", 2, "abc"],
])("%s moves to position %i: %s, and later turns are added at the end", (turnId, position, expected) => {
  const { state, events } = play([...BUSY, move(turnId, position)]);
  expect(order(state)).toBe(expected);
  expect(events.filter(({ type }) => type === "queue.updated")).toMatchObject(expected === "abc" ? [] : [{ order: [...expected] }]);
  expect(order(play([accepted("d", 5)], state).state)).toBe(`${expected}d`);
});

test("no turn moves before one that interrupts, which would stop it at once", () => {
  const { state } = play([...BUSY, accepted("i", -5, true), move("c", 1), move("i", 4)]);
  expect(order(state)).toBe("icab");
});

test("a withdrawn turn releases its credits at once, and is closed in the log when no turn runs", () => {
  const { state, events, effects } = play([...BUSY, { kind: "withdraw", turnId: "a", userId: "bob" }]);
  expect(order(state)).toBe("bc");
  expect(events.at(-1)).toEqual({ type: "queue.updated", order: ["b", "c"], withdrawn: "a", userId: "bob" });
  expect(effects.at(-1)).toMatchObject({ kind: "settle", turn: { turnId: "a" }, isWithdrawn: true });
  const after = play([END], state);
  expect(after.events.map((event) => [event.type, "turnId" in event ? event.turnId : ""])).toEqual([
    ["turn_complete", "run"],
    ["session_state", ""],
    ["turn_started", "a"],
    ["turn_stopped", "a"],
    ["turn_started", "b"],
    ["session_state", ""],
  ]);
});

test.each(["run", "unknown"])("a turn that is not queued is neither changed nor withdrawn: %s", (turnId) => {
  const { state } = play(BUSY);
  for (const input of [move(turnId, 1), { kind: "withdraw", turnId, userId: "bob" } as const]) {
    expect(step(state, input, 0)).toMatchObject({ state, events: [], effects: [] });
  }
});
