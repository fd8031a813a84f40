import { expect, test } from "vitest";
import type { Fields } from "../../../core/util/objects.ts";
import type { AgentEvent } from "../../runtime/agent-runtime.ts";
import { eventChecker } from "../../testing/event-schema.ts";
import { ToolCalls } from "./tool-calls.ts";

const violation = eventChecker();
const IDS = { terminalId: "x", toolCallId: "t" };
const TERMINAL = { type: "terminal", terminalId: "x" };
const START = { status: "in_progress", content: [TERMINAL], _meta: { terminal_info: { terminal_id: "x" } } };

const output = (data: unknown, name = "terminal_output_delta") => ({ [name]: { terminal_id: "x", data } });
const exit = (fields: object) => ({ terminal_exit: { terminal_id: "x", exit_code: null, signal: null, ...fields } });

/** Returns the events of a turn with the reports of one tool call, after those that start the call. */
function eventsOf(...reports: Fields[]): AgentEvent[] {
  const events: AgentEvent[] = [];
  const calls = new ToolCalls(
    "/ws",
    (event) => events.push(event),
    () => 0,
    new Map(),
  );
  for (const report of reports) calls.update({ toolCallId: "t", ...report });
  calls.endAll("The turn ended.");
  for (const event of events) expect(violation(event)).toBeFalsy();
  expect(events.slice(0, 2).map(({ type }) => type)).toEqual(["tool_call_start", "tool_call"]);
  return events.slice(2);
}

test.each(["terminal_output_delta", "terminal_output"])("output in %s and the exit code arrive before the result", (name) => {
  const end = { status: "completed", _meta: { ...output("b", name), ...exit({ exit_code: 0 }) } };
  expect(eventsOf(START, { _meta: output("a", name) }, end, end)).toEqual([
    { type: "tool_call_update", toolCallId: "t", content: [TERMINAL] },
    { type: "terminal.stream", ...IDS, stream: "stdout", data: "a" },
    { type: "terminal.stream", ...IDS, stream: "stdout", data: "b" },
    { type: "terminal.complete", ...IDS, exitCode: 0 },
    { type: "tool_result", toolCallId: "t", output: null, content: [TERMINAL], durationMs: 0 },
  ]);
});

test.each([
  [{ exit_code: 3 }, { exitCode: 3 }, "The command exited with code 3."],
  [{ signal: "SIGKILL" }, { signal: "SIGKILL" }, "The command was ended by SIGKILL."],
  [{ exit_code: 1.5, signal: 9 }, {}, "The tool failed."],
])("a command that fails with %j reports why", (reported, status, message) => {
  expect(eventsOf(START, { status: "failed", _meta: exit(reported) }).slice(-2)).toEqual([
    { type: "terminal.complete", ...IDS, ...status },
    { type: "tool_error", toolCallId: "t", message },
  ]);
});

test("a command that shows no terminal gets one, which ends with the tool call", () => {
  expect(eventsOf({ _meta: output("a.ts") }, { status: "completed", content: [], rawOutput: { exit_code: 0 } })).toMatchObject([
    { type: "terminal.stream", ...IDS, data: "a.ts" },
    { type: "tool_call_update", content: [TERMINAL] },
    { type: "terminal.complete", ...IDS, exitCode: 0 },
    { type: "tool_result", content: [TERMINAL] },
  ]);
});

test("the end of the turn does not report the exit of a command that is still running", () => {
  expect(eventsOf(START).map(({ type }) => type)).toEqual(["tool_call_update", "tool_error"]);
});

test.each([null, "text", { terminal_output_delta: "text" }, output(7), output("")])("%j is no output", (meta) => {
  expect(eventsOf({ status: "in_progress", _meta: meta }).map(({ type }) => type)).not.toContain("terminal.stream");
});

test("a command that outlives its turn has a result, and its end is reported in a later turn", () => {
  const events: AgentEvent[] = [];
  const unfinished = new Map();
  const turn = () =>
    new ToolCalls(
      "/ws",
      (event) => events.push(event),
      () => 0,
      unfinished,
    );
  const first = turn();
  first.update({ toolCallId: "t", ...START });
  first.update({ toolCallId: "other", status: "in_progress" });
  first.leaveCommandsRunning();
  expect(events.at(-1)).toMatchObject({ type: "tool_result", toolCallId: "t", output: "The command continues in the background." });
  expect(first.hasOpen).toBe(true);
  turn().update({ toolCallId: "t", status: "completed", _meta: exit({ exit_code: 0 }) });
  expect(events.slice(-2).map(({ type }) => type)).toEqual(["terminal.complete", "tool_result"]);
});
