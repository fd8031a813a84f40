import { expect, test } from "vitest";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { LIVE_SESSION_STATUS, SESSION_STATUS_MOVES } from "../../../generated/gateway/state-machines.ts";
import { checkMoves, complete, permission, play, question, running, TURN_ENDS, turn, use } from "../testing/machine-inputs.ts";
import { type Input, resume } from "./session-machine.ts";
import { endForkedTurn, recover } from "./session-recovery.ts";
import { initialState } from "./session-state.ts";

/** A turn with an unfinished step of every kind. */
const busyTurn = {
  turnId: "t1",
  text: "so far",
  work: { toolCalls: ["c1"], terminals: ["x1"], thought: "hm" },
  requests: [question.request, permission.request],
};
const allEndings = [
  { type: "question_answered", turnId: "t1", requestId: "q1", dismissed: true, userId: "system" },
  { type: "approval_resolved", turnId: "t1", requestId: "p1", approved: false, userId: "system" },
  { type: "thinking.complete", turnId: "t1", text: "hm" },
  { type: "terminal.complete", turnId: "t1", terminalId: "x1" },
  { type: "tool_error", turnId: "t1", toolCallId: "c1" },
];

test("after a restart, unfinished steps are ended, the interrupted turn has failed, and queued turns run", () => {
  const found = { ...initialState("waiting", [turn("t2", 2)]) };
  const recovered = recover(found, busyTurn);
  expect(recovered.events).toMatchObject([
    ...allEndings,
    {
      type: "turn_error",
      turnId: "t1",
      code: "GATEWAY_RESTARTED",
      message: "The gateway was restarted while the turn ran.",
      retryable: true,
    },
    { type: "session_state", status: "inactive", previous: "waiting", reason: "gateway_restarted" },
  ]);
  expect(resume(recovered.state, 1).events[0]).toMatchObject({ type: "turn_started", turnId: "t2" });
});

test.each(["inactive", "error"] as const)("a restart changes nothing about a session that is %s", (status) => {
  expect(recover(initialState(status), null).events).toEqual([]);
});

test("endForkedTurn changes the status only as the spec allows", () => {
  for (const status of Object.keys(SESSION_STATUS_MOVES) as (keyof typeof SESSION_STATUS_MOVES)[]) {
    const { state, events } = endForkedTurn(initialState(status), busyTurn);
    expect(events.slice(0, 6)).toMatchObject([...allEndings, { type: "turn_stopped", partialText: "so far" }]);
    expect(LIVE_SESSION_STATUS.has(state.status)).toBe(false);
    checkMoves(status, events);
  }
});

const openWork = [
  use({ type: "tool_call_start", turnId: "t1", toolCallId: "c1", toolName: "read" }),
  use({ type: "terminal.stream", turnId: "t1", terminalId: "x1", stream: "stdout", data: "." }),
  use({ type: "thinking.start", turnId: "t1" }),
  use({ type: "thinking.progress", turnId: "t1", text: "h" }),
  use({ type: "thinking.progress", turnId: "t1", text: "m" }),
  question,
  permission,
];

test.each<[string, Input[]]>([
  ["completes", [{ kind: "finished", turnId: "t1", outcome: complete }]],
  [
    "is stopped",
    [
      { kind: "stop", userId: "bob" },
      { kind: "stop_timed_out", turnId: "t1" },
    ],
  ],
  ["fails", [{ kind: "failed", turnId: "t1", code: "UPSTREAM_TIMEOUT", message: "Silent." }]],
  ["loses its agent", [{ kind: "agent_exited", failure: null }]],
  [
    "is archived",
    [
      { kind: "close", reason: "archived" },
      { kind: "finished", turnId: "t1", outcome: { kind: "cancelled" } },
    ],
  ],
  ["is deleted", [{ kind: "close", reason: "deleted" }]],
  [
    "is shut down",
    [
      { kind: "close", reason: "shutdown" },
      { kind: "agent_exited", failure: null },
    ],
  ],
])("when a turn %s, its unfinished steps are ended first", (_name, ending) => {
  const { events } = play([...running, ...openWork, ...ending]);
  const end = events.findIndex(({ type }) => TURN_ENDS.has(type));
  for (const expected of allEndings) {
    const found = events.filter((event) => event.type === expected.type);
    // Stopping a turn has already dismissed its requests.
    expect(found).toMatchObject([{ ...expected, ...("userId" in expected ? { userId: expect.any(String) } : {}) }]);
    expect(events.indexOf(found[0] as DurableEventBody)).toBeLessThan(end);
  }
});

test("the end of a turn that a restart has interrupted has the usage that its agent had reported", () => {
  const usage = { inputTokens: 900, outputTokens: 40 };
  expect(recover(initialState("running", []), { ...busyTurn, usage }).events).toContainEqual(
    expect.objectContaining({ type: "turn_error", usage }),
  );
});
