import { expect, test } from "vitest";
import { type Input, step } from "./session-machine.ts";
import { recover } from "./session-recovery.ts";
import { initialState, type SessionState } from "./session-state.ts";

const waiting: SessionState = {
  ...initialState("ready"),
  background: [{ kind: "command", title: "npm test", startedAt: 1 }],
  awaited: "first",
};

test.each<[Input, object]>([
  [
    { kind: "agent_exited", failure: null },
    { type: "turn_error", code: "AGENT_FAILED" },
  ],
  [
    { kind: "close", reason: "shutdown" },
    { type: "turn_error", code: "SHUTTING_DOWN" },
  ],
  [{ kind: "close", reason: "rewound" }, { type: "turn_stopped" }],
  [
    { kind: "stop", userId: "ada" },
    { type: "turn_stopped", userId: "ada" },
  ],
])("pending work gets its end after %j", (input, end) => {
  const { state, events } = step(waiting, input, 2);
  expect(events.filter(({ type }) => type.startsWith("turn_"))).toMatchObject([{ type: "turn_started", startedBy: "agent" }, end]);
  expect(state).toMatchObject({ background: [], awaited: null, active: null });
});

test("pending work fails if its agent has ended with the gateway", () => {
  expect(recover(waiting, null).events).toMatchObject([{ type: "turn_started" }, { code: "GATEWAY_RESTARTED" }, { status: "inactive" }]);
});

test("an outdated agent may finish its background work", () => {
  expect(step(waiting, { kind: "outdated" }, 2).state.status).toBe("ready");
});

test("the end of work that nobody awaits starts no turn", () => {
  expect(step(initialState("ready"), { kind: "work_ended", turnId: "own" }, 2).events).toEqual([]);
});
