import { expect, test } from "vitest";
import type { SessionPause } from "../../../generated/gateway/types.ts";
import { accepted, complete, running, turn, use } from "../testing/machine-inputs.ts";
import type { PauseContext } from "./pause.ts";
import { type Input, resume, step } from "./session-machine.ts";
import { initialState } from "./session-state.ts";

const RESET = 5_000_000;
const LIMIT: SessionPause = { reason: "usageLimit", resetsAt: new Date(RESET).toISOString() };
const CONTINUE = "Continue the work where it was interrupted.";

/** A session whose turn `t1` is running. */
function session(overrides: Partial<PauseContext> = {}) {
  let ids = 0;
  const context: PauseContext = { agentType: "a", reached: undefined, asks: () => false, newTurnId: () => `c${++ids}`, ...overrides };
  const self = {
    state: initialState(),
    now: 1000,
    prompts: [] as string[],
    send(...inputs: Input[]) {
      for (const input of inputs) {
        const { state, effects } = step(self.state, input, self.now, context);
        self.state = state;
        self.prompts.push(...effects.flatMap((effect) => (effect.kind === "prompt" ? [effect.turn.text] : [])));
      }
    },
    finish: (outcome = complete) => self.send({ kind: "finished", turnId: self.state.active?.turn.turnId ?? "", outcome }),
    fail: (pause?: SessionPause) => self.finish({ kind: "failed", code: "AGENT_FAILED", message: "No.", ...(pause && { pause }) }),
    at(now: number) {
      self.now = now;
      self.send({ kind: "clock" });
    },
  };
  self.send(...running);
  return self;
}

test("after three attempts without progress, only a person starts the next one", () => {
  const s = session();
  s.fail(LIMIT);
  for (const time of [RESET, RESET + 60_000, RESET + 120_000]) {
    s.at(time - 1);
    expect(s.state.active).toBeNull();
    s.at(time);
    s.fail(LIMIT);
  }
  s.at(10 * RESET);
  expect(s.prompts).toEqual(["text of t1", CONTINUE, CONTINUE, CONTINUE]);
  expect(s.state.pause?.shown).toEqual({ ...LIMIT, turnId: "c4" });
});

test("an attempt that has called a tool is no failure", () => {
  const s = session();
  for (let limits = 1; limits <= 5; limits++) {
    s.send(use({ type: "tool_call", turnId: s.state.active?.turn.turnId ?? "", toolCallId: "x", toolName: "run", input: {} }));
    s.fail({ ...LIMIT, resetsAt: new Date(limits * RESET).toISOString() });
    s.at(limits * RESET);
  }
  expect(s.prompts).toHaveLength(6);
});

test.each<[string, SessionPause, boolean, string]>([
  ["a limit without a time", { reason: "usageLimit" }, false, CONTINUE],
  ["the choice to be asked", LIMIT, true, CONTINUE],
  ["a failed sign-in", { reason: "signIn" }, false, "text of t1"],
  ["exhausted credits", { reason: "credits" }, false, "text of t1"],
])("%s holds the queue until a further prompt", (_, pause, asks, first) => {
  const s = session({ asks: () => asks });
  s.send(accepted("t2", 2));
  s.fail(pause);
  s.at(10 * RESET);
  expect(s.prompts).toHaveLength(1);
  s.send(accepted("t3", 3));
  s.finish();
  s.finish();
  expect(s.prompts.slice(1)).toEqual([first, "text of t2", "text of t3"]);
});

test("the queue continues after other failures, and a failed sign-in without a queue is no pause", () => {
  const s = session();
  s.send(accepted("t2", 2));
  s.fail();
  s.fail({ reason: "signIn" });
  expect([s.prompts, s.state.pause]).toEqual([["text of t1", "text of t2"], null]);
});

test("a sign-in that fails at the start of the agent holds the queue", () => {
  const s = session();
  s.state = initialState();
  s.send(accepted("a"), accepted("b", 2), {
    kind: "activation_failed",
    code: "AGENT_UNAVAILABLE",
    message: "No.",
    pause: { reason: "signIn" },
  });
  expect(s.state).toMatchObject({ status: "error", active: null, pause: { turn: { text: "text of a" } }, queue: [{ turnId: "b" }] });
});

test("a turn that does not wait passes a pause, starts none, and ends one by its success", () => {
  const s = session();
  const urgent = (id: string): Input => ({ kind: "accepted", turn: { ...turn(id, 2), skipsPause: true } });
  s.fail(LIMIT);
  s.send(urgent("u1"));
  s.fail(LIMIT);
  expect(s.state.pause?.shown.turnId).toBe("c1");
  s.send(urgent("rejected by a hook"));
  s.finish();
  expect(s.state.pause?.shown.turnId).toBe("c1");
  s.send(urgent("u2"), use({ type: "text_delta", turnId: "u2", text: "Done." }));
  s.finish();
  s.send(urgent("u3"));
  s.fail(LIMIT);
  expect([s.prompts.length, s.state.pause]).toEqual([5, null]);
});

test("a turn that a user has stopped starts no pause, and the agent of a paused session can be shut down", () => {
  const s = session();
  s.send({ kind: "stop", userId: "ada" });
  s.fail(LIMIT);
  expect(s.state.pause).toBeNull();
  s.send(accepted("t2", 2), accepted("t3", 3));
  s.fail(LIMIT);
  s.send({ kind: "idle" });
  expect(s.state.status).toBe("deactivating");
});

test("a turn that has waited for a limit says so, even if the gateway was down at the reset", () => {
  const context = { agentType: "a", reached: { since: 5, resetsAt: RESET }, asks: () => false, newTurnId: () => "" };
  const { events } = resume(initialState("inactive", [turn("t1", 10)]), 2 * RESET, context);
  expect(events[0]).toMatchObject({ type: "turn_started", pausedSince: 10 });
});

test.each([
  [{ clientTurnId: "job.1" }, { userId: "ada", clientTurnId: "job.1.0.1", text: CONTINUE }],
  [{ skipsPause: true }, undefined],
])("a limit in resumed work follows the terms of its prompt: %j", (terms, continuation) => {
  const s = session();
  s.finish();
  s.send({ kind: "accepted", turn: { ...turn("t2", 2), ...terms } });
  s.send({ kind: "background", work: [{ kind: "command", title: "npm test", startedAt: 1 }] });
  s.finish();
  s.send({ kind: "unprompted_activity", turnId: "own" });
  s.fail(LIMIT);
  expect(s.state.pause?.turn).toEqual(continuation && expect.objectContaining(continuation));
});

test("a turn of the agent that fails during a pause reports that pause", () => {
  const s = session();
  s.fail(LIMIT);
  s.send({ kind: "unprompted_activity", turnId: "own" });
  const outcome = { kind: "failed", code: "AGENT_FAILED", message: "No.", pause: LIMIT } as const;
  expect(step(s.state, { kind: "finished", turnId: "own", outcome }, 2000).events[0]).toMatchObject({ pause: s.state.pause?.shown });
});

test.each<[SessionPause, string]>([
  [LIMIT, CONTINUE],
  [{ reason: "signIn" }, "text of t1"],
])("untaken guidance waits for the pause %j, and follows the continued work", (pause, first) => {
  const s = session();
  const outcome = { kind: "failed", code: "AGENT_FAILED", message: "No.", pause } as const;
  s.send({ kind: "steer", content: "Use PAPAYA", userId: "ada" }, { kind: "finished", turnId: "t1", outcome, takenGuidance: 0 });
  expect(s.prompts).toHaveLength(1);
  s.send({ kind: "end_pause" });
  s.finish();
  expect(s.prompts.slice(1)).toEqual([first, "Use PAPAYA"]);
});

test.each([
  ["is known", { since: 5, resetsAt: RESET }, ["text of t2"]],
  ["is not known", undefined, ["text of t2", CONTINUE]],
])("a turn that does not wait is not continued, but the queue is, if the limit of the sign-in %s", (_, reached, prompts) => {
  const s = session({ reached });
  s.state = initialState("ready");
  s.prompts = [];
  s.send({ kind: "accepted", turn: { ...turn("u", 1), skipsPause: true } }, accepted("t2", 2));
  s.fail(LIMIT);
  if (reached === undefined) s.fail(LIMIT);
  expect(s.state).toMatchObject({ active: null, pause: { shown: { resumesAt: LIMIT.resetsAt } } });
  s.at(RESET);
  s.finish();
  expect(s.prompts).toEqual(["text of u", ...prompts]);
});

test("the pause of a prompt neither takes the terms of another user's background work, nor claims to continue it", () => {
  const s = session();
  s.send({ kind: "background", work: [{ kind: "command", title: "npm test", startedAt: 1 }] });
  s.finish();
  s.send({ kind: "accepted", turn: { ...turn("t2", 2), userId: "bob" } });
  s.fail(LIMIT);
  expect(s.state).toMatchObject({ origin: { userId: "ada" }, pause: { turn: { userId: "bob" } } });
  s.send({ kind: "unprompted_activity", turnId: "own" });
  const outcome = { kind: "failed", code: "AGENT_FAILED", message: "No.", pause: LIMIT } as const;
  expect(step(s.state, { kind: "finished", turnId: "own", outcome }, 2000).events[0]).toHaveProperty("pause", LIMIT);
});
