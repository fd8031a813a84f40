import { expect, test } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { activityOf, changesActivity } from "../runtime/session-activity.ts";
import { type Input, step } from "./session-machine.ts";
import { initialState, type Step } from "./session-state.ts";

const TURN: AcceptedTurn = { turnId: "t1", text: "Mend it.", userId: "ann", position: 1 };
const STARTING: Input = { kind: "starting", elapsedMs: 2000, output: "Downloading" };

function play(...inputs: Input[]): Step {
  let last: Step = { state: initialState(), events: [], effects: [] };
  for (const input of inputs) last = step(last.state, input, 0);
  return last;
}

test("output during the start of an agent is logged with the waiting turn, if there is one", () => {
  const event = { type: "agent.starting", elapsedMs: 2000, output: "Downloading" };
  expect(play({ kind: "accepted", turn: TURN }, STARTING).events).toEqual([{ ...event, turnId: "t1" }]);
  expect(play({ kind: "activate" }, STARTING).events).toEqual([event]);
});

test("the activity shows a wait for a worker until the start continues", () => {
  const accepted: Input = { kind: "accepted", turn: TURN };
  const waiting: Input = { kind: "starting", elapsedMs: 0, isWaiting: true, workerLabels: [] };
  const waits = (...inputs: Input[]) => activityOf({} as Session, play(...inputs).state, [], null).activeTurn?.isWaitingForWorker;
  expect(waits(accepted, waiting)).toBe(true);
  expect(changesActivity(play(accepted).state, play(accepted, waiting).state, [])).toBe(true);
  expect(waits(accepted, waiting, STARTING)).toBeUndefined();
  expect(waits(accepted, waiting, { kind: "activated" })).toBeUndefined();
});

test("agent.starting is not logged after the start", () => {
  expect(play({ kind: "activate" }, { kind: "activated" }, STARTING).events).toEqual([]);
  expect(play({ kind: "accepted", turn: TURN }, { kind: "stop", userId: "ann" }, STARTING).events).toEqual([]);
});

test("the agent of a prepared session starts no turn", () => {
  const started: Input[] = [{ kind: "prepared", isPrepared: true }, { kind: "activate" }, { kind: "activated" }];
  const activity: Input = { kind: "unprompted_activity", turnId: "t1" };
  expect(play(...started, activity).events).toEqual([]);
  expect(play(...started, { kind: "prepared", isPrepared: false }, activity).events[0]?.type).toBe("turn_started");
});

test("stopping a turn abandons a start that began ahead of it", () => {
  const { effects } = play({ kind: "activate", isAhead: true }, { kind: "accepted", turn: TURN }, { kind: "stop", userId: "ann" });
  expect(effects).toContainEqual({ kind: "abandon" });
});

test("text of a steer message before the agent is ready is added to the prompt", () => {
  const { effects } = play({ kind: "accepted", turn: TURN }, { kind: "steer", content: "Softly.", userId: "ann" }, { kind: "activated" });
  expect(effects).toEqual([{ kind: "prompt", turn: { ...TURN, text: "Mend it.\n\nSoftly." } }]);
});
