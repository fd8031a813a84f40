import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import {
  accepted,
  activate,
  activated,
  activityStarted,
  complete,
  flooding,
  permission,
  play,
  question,
  running,
  settings,
  TURN_ENDS,
} from "../testing/machine-inputs.ts";
import type { Input } from "./session-machine.ts";
import { initialState } from "./session-state.ts";
import { controllableTurn, turnRejection } from "./turn-checks.ts";

test("a turn starts before its agent is activated, and is prompted when the agent is ready", () => {
  const { types, effects, state } = play(running);
  expect(types).toEqual(["turn_started", "session_state", "session_state", "session_state"]);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "prompt"]);
  expect(state.status).toBe("running");
});

test("a turn in a ready session is prompted without another activation", () => {
  const { effects, events } = play([...running, { kind: "finished", turnId: "t1", outcome: complete }, accepted("t2", 2)]);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "prompt", "settle", "prompt"]);
  expect(events.at(-1)).toMatchObject({ type: "session_state", previous: "ready", status: "running" });
});

test("the final event of a turn has its text and usage", () => {
  const { events } = play([
    ...running,
    { kind: "update", event: { type: "text_delta", turnId: "t1", text: "Hello " } },
    { kind: "update", event: { type: "text_delta", turnId: "t1", text: "there" } },
    { kind: "update", event: { type: "usage.updated", turnId: "t1", inputTokens: 3, outputTokens: 5 } },
    { kind: "finished", turnId: "t1", outcome: complete },
  ]);
  expect(events).toContainEqual({
    type: "turn_complete",
    turnId: "t1",
    finalText: "Hello there",
    stopReason: "end_turn",
    usage: { inputTokens: 3, outputTokens: 5 },
  });
});

test("output of an agent after the end of its turn is ignored", () => {
  const before = play([...running, { kind: "finished", turnId: "t1", outcome: complete }]);
  const late = play(
    [
      { kind: "update", event: { type: "text_delta", turnId: "t1", text: "late" } },
      { kind: "finished", turnId: "t1", outcome: complete },
      { kind: "stop_timed_out", turnId: "t1" },
      { kind: "failed", turnId: "t1", code: "AGENT_FAILED", message: "late" },
    ],
    before.state,
  );
  expect(late.events).toEqual([]);
  expect(late.effects).toEqual([]);
});

test("a question changes the status to waiting until it is answered, and the agent gets the answer", () => {
  const { events, effects, state } = play([
    ...running,
    question,
    { kind: "answer", requestId: "q1", answer: { answers: { color: "red" }, dismissed: false }, userId: "bob" },
  ]);
  expect(events.slice(-4)).toEqual([
    question.request,
    { type: "session_state", previous: "running", status: "waiting" },
    { type: "question_answered", turnId: "t1", requestId: "q1", answers: { color: "red" }, dismissed: false, userId: "bob" },
    { type: "session_state", previous: "waiting", status: "running" },
  ]);
  expect(effects.at(-1)).toMatchObject({ kind: "answer", requestId: "q1" });
  expect(state.requests.size).toBe(0);
});

test("the session waits until the last of several requests is answered", () => {
  const answered = play([
    ...running,
    question,
    permission,
    { kind: "answer", requestId: "q1", answer: { dismissed: true }, userId: "bob" },
  ]);
  expect(answered.state.status).toBe("waiting");
});

test.each([
  ["an option that allows", { optionId: "yes", dismissed: false }, { approved: true, optionId: "yes" }],
  ["an option that rejects", { optionId: "no", dismissed: false }, { approved: false, optionId: "no" }],
  ["a dismissal", { dismissed: true }, { approved: false }],
  ["a dismissal with an option that allows", { optionId: "yes", dismissed: true }, { approved: false }],
])("a permission is resolved by %s", (_name, answer, expected) => {
  const { events } = play([...running, permission, { kind: "answer", requestId: "p1", answer, userId: "bob" }]);
  const resolved = events.find(({ type }) => type === "approval_resolved");
  expect(resolved).toEqual({ type: "approval_resolved", turnId: "t1", requestId: "p1", userId: "bob", ...expected });
});

test("the answer to a question by an option contains the option", () => {
  const { events } = play([
    ...running,
    question,
    { kind: "answer", requestId: "q1", answer: { optionId: "b", dismissed: false }, userId: "bob" },
  ]);
  expect(events.find(({ type }) => type === "question_answered")).toMatchObject({ answers: { optionId: "b" }, dismissed: false });
});

test("stopping a turn dismisses open requests, cancels the agent, and ends with the partial text", () => {
  const { types, effects, events } = play([
    ...running,
    { kind: "update", event: { type: "text_delta", turnId: "t1", text: "So far" } },
    question,
    { kind: "stop", userId: "bob" },
    { kind: "finished", turnId: "t1", outcome: { kind: "cancelled" } },
  ]);
  expect(types.filter((type) => type === "question_answered")).toHaveLength(1);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "prompt", "answer", "cancel", "settle"]);
  expect(events).toContainEqual(expect.objectContaining({ type: "turn_stopped", partialText: "So far", userId: "bob" }));
  expect(events.at(-1)).toMatchObject({ type: "session_state", status: "ready" });
});

test("a turn that completes although it was being stopped counts as stopped", () => {
  const { types } = play([...running, { kind: "stop", userId: "bob" }, { kind: "finished", turnId: "t1", outcome: complete }]);
  expect(types).toContain("turn_stopped");
  expect(types).not.toContain("turn_complete");
});

test("stopping a turn whose agent is still starting abandons the start", () => {
  const { types, effects, state } = play([accepted("t1"), { kind: "stop", userId: "bob" }]);
  expect(types).toEqual(["turn_started", "session_state", "turn_stopped", "session_state"]);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "settle", "abandon"]);
  expect(state.status).toBe("inactive");
});

test("an agent that does not stop in time is killed, and the next turn starts another one", () => {
  const { state, effects, types } = play([
    ...running,
    accepted("t2", 2),
    { kind: "stop", userId: "bob" },
    { kind: "stop_timed_out", turnId: "t1" },
    { kind: "agent_exited", failure: null },
  ]);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "prompt", "cancel", "settle", "kill", "activate"]);
  expect(types.filter((type) => type === "turn_started")).toHaveLength(2);
  expect(state.status).toBe("activating");
});

test("an agent that cannot be started fails the turn, and the next turn tries again", () => {
  const { events, state } = play([
    accepted("t1"),
    { kind: "activation_failed", code: "AGENT_UNAVAILABLE", message: "It is not there." },
    accepted("t2", 2),
  ]);
  expect(events).toContainEqual({
    type: "turn_error",
    turnId: "t1",
    code: "AGENT_UNAVAILABLE",
    message: "It is not there.",
    retryable: true,
  });
  expect(state.status).toBe("activating");
  expect(state.active?.turn.turnId).toBe("t2");
});

test("a crash during a turn dismisses open requests and fails the turn", () => {
  const { events, state } = play([
    ...running,
    permission,
    { kind: "agent_exited", failure: { code: "AGENT_FAILED", message: "It crashed." } },
  ]);
  expect(events.slice(-3)).toEqual([
    { type: "approval_resolved", turnId: "t1", requestId: "p1", approved: false, userId: "system" },
    { type: "turn_error", turnId: "t1", code: "AGENT_FAILED", message: "It crashed.", retryable: true },
    { type: "session_state", previous: "waiting", status: "error", reason: "AGENT_FAILED" },
  ]);
  expect(state.requests.size).toBe(0);
});

test.each([
  ["regularly", null, "inactive"],
  ["by a crash", { code: "AGENT_FAILED", message: "It crashed." } as const, "error"],
])("the status changes if an idle agent exits %s", (_name, failure, status) => {
  const idle = play([...running, { kind: "finished", turnId: "t1", outcome: complete }]);
  expect(play([{ kind: "agent_exited", failure }], idle.state).state.status).toBe(status);
});

test("a silent agent is killed and the turn fails", () => {
  const { types, effects } = play([...running, { kind: "failed", turnId: "t1", code: "UPSTREAM_TIMEOUT", message: "Silent." }]);
  expect(types).toContain("turn_error");
  expect(effects.at(-1)?.kind).toBe("kill");
});

test("an agent is started without a turn, and becomes idle", () => {
  const { types, effects, state } = play([activate, activated]);
  expect(types).toEqual(["session_state", "session_state"]);
  expect(effects).toEqual([{ kind: "activate", activation: 1 }]);
  expect(state).toMatchObject({ status: "ready", active: null, isAgentWanted: false });
  expect(play([{ kind: "idle" }], state).effects).toEqual([{ kind: "deactivate" }]);
});

test.each([
  ["is being started", [activate]],
  ["is idle", [activate, activated]],
  ["has a turn", running],
  ["waits for a person", [...running, question]],
])("an agent that %s is not started again", (_name, before) => {
  const { state } = play(before);
  const again = play([activate], state);
  expect([again.events, again.effects]).toEqual([[], []]);
});

test.each(["archived", "deleted", "shutdown"] as const)(
  "no agent is started in a session that is %s, and one that is being started is given up",
  (reason) => {
    expect(play([activate], initialState("inactive", [], reason)).effects).toEqual([]);
    const { effects, state } = play([activate, { kind: "close", reason }]);
    expect(effects.map(({ kind }) => kind)).toEqual(["activate", "abandon"]);
    expect(state.status).toBe("inactive");
    expect(play([activated], state).events).toEqual([]);
  },
);

test("a turn accepted while the agent is starting starts at once, and is prompted when the agent is ready", () => {
  const before = play([activate, accepted("t1")]);
  expect(before.types).toEqual(["session_state", "turn_started"]);
  expect(before.state.active?.phase).toBe("starting");
  const after = play([activated], before.state);
  expect(after.effects.map(({ kind }) => kind)).toEqual(["prompt"]);
  expect(after.state.status).toBe("running");
});

test("stopping such a turn does not abandon an agent that was also requested independently; the next turn uses it", () => {
  const { types, effects, state } = play([activate, accepted("t1"), accepted("t2", 2), { kind: "stop", userId: "bob" }]);
  expect(types).toEqual(["session_state", "turn_started", "turn_stopped", "turn_started"]);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "settle"]);
  expect(state).toMatchObject({ status: "activating", active: { turn: { turnId: "t2" }, phase: "starting" } });
  expect(play([activated], state).effects).toMatchObject([{ kind: "prompt", turn: { turnId: "t2" } }]);
});

test("stopping a turn abandons the start of its agent, unless the agent was requested independently in the meantime", () => {
  expect(play([accepted("t1"), { kind: "stop", userId: "bob" }]).state.status).toBe("inactive");
  expect(play([accepted("t1"), activate, { kind: "stop", userId: "bob" }]).state.status).toBe("activating");
  // The independent request is fulfilled: the next start depends only on its turn.
  const idle = play([activate, activated, { kind: "agent_exited", failure: null }]).state;
  expect(play([accepted("t1"), { kind: "stop", userId: "bob" }], idle).state.status).toBe("inactive");
});

test("an interrupting turn uses the agent that is starting", () => {
  const { types, state } = play([activate, accepted("t1"), accepted("t2", -1, true), activated]);
  expect(types.filter((type) => type.startsWith("turn_"))).toEqual(["turn_started", "turn_stopped", "turn_started"]);
  expect(state.active).toMatchObject({ turn: { turnId: "t2" }, phase: "prompted" });
});

test("a failed start also fails a turn accepted in the meantime", () => {
  const { events, state } = play([
    activate,
    accepted("t1"),
    { kind: "activation_failed", code: "AGENT_UNAVAILABLE", message: "It is not there." },
  ]);
  expect(events).toContainEqual(expect.objectContaining({ type: "turn_error", turnId: "t1", code: "AGENT_UNAVAILABLE" }));
  expect(state).toMatchObject({ status: "error", isAgentWanted: false });
});

test("each start has its own number", () => {
  const { effects } = play([activate, { kind: "close", reason: "archived" }, { kind: "reopen" }, activate]);
  expect(effects.filter(({ kind }) => kind === "activate")).toEqual([
    { kind: "activate", activation: 1 },
    { kind: "activate", activation: 2 },
  ]);
});

test("settings and commands are logged, within a turn or outside, with the user who changed them", () => {
  const { events, state } = play([
    activate,
    { kind: "settings", settings: settings("ask") },
    activated,
    { kind: "commands", commands: [{ name: "plan", description: "" }] },
    accepted("t1"),
    { kind: "settings", settings: settings("auto"), userId: "bob" },
  ]);
  expect(events.filter(({ type }) => type !== "session_state" && type !== "turn_started")).toEqual([
    { type: "settings.updated", ...settings("ask") },
    { type: "commands.updated", commands: [{ name: "plan", description: "" }] },
    { type: "settings.updated", ...settings("auto"), userId: "bob" },
  ]);
  expect(state.settings).toEqual(settings("auto"));
});

test("unchanged settings and commands are not logged, nor are empty ones of a new agent", () => {
  const told = play([activate, { kind: "settings", settings: settings("ask") }]);
  expect(play([{ kind: "settings", settings: settings("ask") }], told.state).events).toEqual([]);
  const nothing = play([activate, { kind: "settings", settings: { modes: null, options: [] } }, { kind: "commands", commands: [] }]);
  expect(nothing.types).toEqual(["session_state"]);
  expect(nothing.state.settings).toBeNull();
  expect(play([{ kind: "settings", settings: { modes: null, options: [] } }], told.state).events).toHaveLength(1);
});

test.each([
  ["no agent was started", []],
  ["the agent is shutting down", [activate, activated, { kind: "idle" }]],
  ["the agent has gone", [activate, activated, { kind: "agent_exited", failure: null }]],
] as [string, Input[]][])("nothing is told of an agent when %s", (_name, before) => {
  const { state } = play(before);
  const told: Input[] = [
    { kind: "settings", settings: settings("ask") },
    { kind: "commands", commands: [{ name: "plan", description: "" }] },
  ];
  expect(play(told, state).events).toEqual([]);
});

test("an agent that exceeds a limit outside of turns is killed, and the next turn starts another one", () => {
  const { effects, state } = play([activate, activated, flooding, accepted("t1")]);
  expect(effects.at(-1)).toEqual({ kind: "kill" });
  expect(state).toMatchObject({ status: "deactivating", active: null });
  expect(play([{ kind: "agent_exited", failure: null }], state).effects).toEqual([{ kind: "activate", activation: 2 }]);
});

test("an agent that exceeds a limit while starting is abandoned, and the waiting turn fails", () => {
  const { events, effects, state } = play([activate, accepted("t1"), flooding]);
  expect(events).toContainEqual(expect.objectContaining({ type: "turn_error", code: "AGENT_FAILED" }));
  expect(effects.at(-1)).toEqual({ kind: "abandon" });
  expect(state.status).toBe("error");
});

test.each([
  ["no agent", []],
  ["an agent that is being let go", [activate, activated, { kind: "idle" }]],
] as [string, Input[]][])("misbehaviour of %s changes nothing", (_name, before) => {
  const { state } = play(before);
  expect(play([flooding], state)).toMatchObject({ events: [], effects: [] });
});

test("queued turns run in the order of acceptance", () => {
  const { state } = play([...running, accepted("t3", 3), accepted("t2", 2), accepted("t4", 4)]);
  expect(state.queue.map(({ turnId }) => turnId)).toEqual(["t2", "t3", "t4"]);
});

test("an interrupting turn stops the running one, and runs before queued turns", () => {
  const { state, effects, types } = play([
    ...running,
    accepted("t2", 2),
    accepted("t3", -1, true),
    { kind: "finished", turnId: "t1", outcome: { kind: "cancelled" } },
  ]);
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "prompt", "cancel", "settle", "prompt"]);
  expect(state.active?.turn.turnId).toBe("t3");
  expect(state.queue.map(({ turnId }) => turnId)).toEqual(["t2"]);
  expect(types.filter((type) => type === "turn_stopped")).toHaveLength(1);
});

test("of two interrupting turns, the first is interrupted before it reaches the agent", () => {
  const { events, effects } = play([
    ...running,
    accepted("t2", -2, true),
    accepted("t3", -1, true),
    { kind: "finished", turnId: "t1", outcome: { kind: "cancelled" } },
  ]);
  const ofSecond = events.filter((event) => "turnId" in event && event.turnId === "t2").map(({ type }) => type);
  expect(ofSecond).toEqual(["turn_started", "turn_stopped"]);
  expect(effects.filter((effect) => effect.kind === "prompt")).toHaveLength(2);
});

test("a request during the stop of a turn is dismissed and not logged", () => {
  const { types, effects } = play([...running, { kind: "stop", userId: "bob" }, question]);
  expect(types).not.toContain("question_requested");
  expect(effects.at(-1)).toEqual({ kind: "answer", requestId: "q1", answer: { dismissed: true } });
});

test("an idle agent is shut down only if no turn is queued", () => {
  const idle = play([...running, { kind: "finished", turnId: "t1", outcome: complete }]);
  expect(play([{ kind: "idle" }], idle.state).effects).toEqual([{ kind: "deactivate" }]);
  expect(play([...running, { kind: "idle" }]).effects).toHaveLength(2);
});

test.each([
  ["shutdown", "turn_error"],
  ["deleted", "turn_stopped"],
] as const)("a session that is closed because of %s ends its turn with %s and starts no other turn", (reason, end) => {
  const { types, state } = play([...running, accepted("t2", 2), { kind: "close", reason }, { kind: "agent_exited", failure: null }]);
  expect(types).toContain(end);
  expect(types.filter((type) => type === "turn_started")).toHaveLength(1);
  expect(state.status).toBe("inactive");
  expect(state.queue).toHaveLength(1);
});

test("a shutdown gives the agent time to end the turn, and records the outcome", () => {
  const closing: Input[] = [...running, question, { kind: "close", reason: "shutdown" }];
  const closed = play(closing);
  expect(closed.effects.at(-1)).toEqual({ kind: "cancel", turnId: "t1", timeoutMs: LIMITS.agentShutdownTimeout });
  expect(closed.types).toContain("question_answered");
  expect(closed.types.some((type) => TURN_ENDS.has(type))).toBe(false);
  for (const [input, type, last] of [
    [{ kind: "finished", turnId: "t1", outcome: { kind: "cancelled" } }, "turn_error", "deactivate"],
    [{ kind: "finished", turnId: "t1", outcome: complete }, "turn_complete", "deactivate"],
    [{ kind: "stop_timed_out", turnId: "t1" }, "turn_error", "kill"],
    [{ kind: "agent_exited", failure: null }, "turn_error", "settle"],
  ] as const) {
    const { types, effects, state, events } = play([...closing, input, { kind: "agent_exited", failure: null }]);
    expect(types.filter((of) => TURN_ENDS.has(of))).toEqual([type]);
    if (type === "turn_error") expect(events.find((event) => event.type === type)).toMatchObject({ code: "SHUTTING_DOWN" });
    expect(effects.at(-1)?.kind).toBe(last);
    expect(state.status).toBe("inactive");
  }
});

test("activity without a prompt starts a turn, which ends when another turn is queued", () => {
  const { events, effects, state } = play([activate, activated, activityStarted, accepted("t1")]);
  expect(events).toContainEqual({ type: "turn_started", turnId: "own", text: "", userId: "system", startedBy: "agent" });
  expect(effects.map(({ kind }) => kind)).toEqual(["activate", "prompt", "make_way"]);
  expect(state).toMatchObject({ status: "running", queue: [{ turnId: "t1" }] });
  const next = play([{ kind: "finished", turnId: "own", outcome: complete }], state);
  expect(next.state.active?.turn.turnId).toBe("t1");
});

test.each<[string, Input[]]>([
  ["a turn runs", running],
  ["the agent is shutting down", [activate, activated, { kind: "idle" }]],
  ["the session is archived", [activate, activated, { kind: "close", reason: "archived" }]],
  ["the agent is starting", [activate]],
])("activity without a prompt starts no turn while %s", (_name, before) => {
  expect(play([activityStarted], play(before).state)).toMatchObject({ events: [], effects: [] });
});

test("a turn is accepted, queued or rejected depending on running and queued turns", () => {
  const rest = initialState();
  const busy = play(running).state;
  expect(turnRejection(rest, "reject", 0)).toBeNull();
  expect(turnRejection(rest, "reject", 1)).toBe("TURN_IN_PROGRESS");
  expect(turnRejection(busy, "reject", 0)).toBe("TURN_IN_PROGRESS");
  const stopping = play([...running, { kind: "stop", userId: "bob" }]).state;
  expect(turnRejection(stopping, "reject", 0)).toBeNull();
  expect(turnRejection(stopping, "reject", 1)).toBe("TURN_IN_PROGRESS");
  const own = play([activate, activated, activityStarted]).state;
  expect(turnRejection(own, "reject", 0)).toBeNull();
  expect(turnRejection(own, "reject", 1)).toBe("TURN_IN_PROGRESS");
  expect(turnRejection(busy, "queue", LIMITS.queuedTurns - 1)).toBeNull();
  // The first of the turns being recorded will run at once, so it is not queued.
  expect(turnRejection(rest, "queue", LIMITS.queuedTurns)).toBeNull();
  expect(turnRejection(rest, "queue", LIMITS.queuedTurns + 1)).toBe("QUEUE_FULL");
  expect(turnRejection(busy, "queue", LIMITS.queuedTurns)).toBe("QUEUE_FULL");
  expect(turnRejection(busy, "interrupt", LIMITS.queuedTurns)).toBe("QUEUE_FULL");
});

test("only a running turn can be stopped or steered", () => {
  expect(controllableTurn(initialState())).toBeNull();
  expect(controllableTurn(play(running).state)).toBe("t1");
  expect(controllableTurn(play([...running, { kind: "stop", userId: "bob" }]).state)).toBeNull();
});

test("a deleted session stays closed, also if a racing request archives or reopens it", () => {
  const deleted: Input[] = [{ kind: "close", reason: "deleted" }];
  expect(play([...deleted, { kind: "close", reason: "archived" }]).state.closing).toBe("deleted");
  expect(play([...deleted, { kind: "reopen" }]).state.closing).toBe("deleted");
});
