import { expect, test } from "vitest";
import type { ProcessStarted, SessionOption } from "../generated/types.ts";
import { advance, prepend } from "./advance.ts";
import { distinctOptions, processOf, textOf } from "./selectors.ts";
import { EMPTY_VIEW } from "./session-view.ts";
import { type EventBody, logOf } from "./testing/log-of.ts";

const TOOL: EventBody = { type: "tool_call_start", toolCallId: "t", toolName: "run" };
const RESULT: EventBody = { type: "tool_result", toolCallId: "t", output: null };
const QUESTION: EventBody = { type: "question_requested", requestId: "r", question: "Why?" };

test.each<[(string | EventBody)[], string]>([
  [["a", "b", TOOL, "c", "d"], "ab\n\ncd"],
  [["a", QUESTION, "b"], "a\n\nb"],
  [["a\n", TOOL, "b"], "a\n\nb"],
  [["a\n", TOOL, "\nb"], "a\n\nb"],
  [["a\n\n", TOOL, "b"], "a\n\nb"],
  [["a", TOOL, "\n\nb"], "a\n\nb"],
  [[TOOL, "a", RESULT, "b"], "ab"],
  [["a", TOOL, ""], "a"],
])("an empty line separates the texts around a tool call or request (%#)", (steps, expected) => {
  const events = steps.map((step): EventBody => (typeof step === "string" ? { type: "text_delta", text: step } : step));
  const { activeTurn } = advance(EMPTY_VIEW, logOf({ type: "turn_started", text: "Do it", userId: "dana" }, ...events));
  expect(textOf(activeTurn ?? expect.fail())).toBe(expected);
});

const commit = "a".repeat(40);
const LOG = logOf(
  { type: "process.started", processId: "one", purpose: "setup", command: "npm ci" },
  { type: "process.output", processId: "one", data: "added " },
  { type: "process.output", processId: "other", data: "foreign" },
  { type: "process.output", processId: "one", data: "3 packages" },
  { type: "process.exited", processId: "one", exitCode: 2 },
  { type: "checkpoint.created", moment: "other", checkpoint: commit, tree: commit, head: null, branch: "main" },
  { type: "commit.created", commit, subject: "Fix", userId: "ada" },
  { type: "commit.delivered", commit, how: "branch", branch: "fix", userId: "ada" },
  { type: "session_rewound", fromTurnId: "turn-1", afterSeq: 6, userId: "ada" },
);

test("a process has its own output and exit code", () => {
  const start = LOG[0] as ProcessStarted;
  const terminalAfter = (count: number) => processOf(advance(EMPTY_VIEW, LOG.slice(0, count)).workspaceEvents, start).terminal;
  expect(terminalAfter(2)).toEqual({ id: "one", text: "added ", hasEnded: false });
  expect(terminalAfter(5)).toEqual({ id: "one", text: "added 3 packages", hasEnded: true, exitCode: 2 });
});

test("a rewind removes a commit and keeps its delivery, wherever the view begins", () => {
  const whole = advance(EMPTY_VIEW, LOG);
  expect(whole.workspaceEvents.slice(5).map(({ type }) => type)).toEqual(["commit.delivered"]);
  expect(advance(EMPTY_VIEW, LOG.slice(0, -1)).checkpoint?.branch).toBe("main");
  expect(whole.checkpoint).toBeUndefined();
  for (let first = 1; first < LOG.length; first++) expect(prepend(advance(EMPTY_VIEW, LOG.slice(first)), LOG)).toEqual(whole);
});

const modes = { currentModeId: "ask", available: [{ modeId: "ask", name: "Ask" }] };

function modeOption(value: string): SessionOption {
  return { optionId: value, name: "Mode", category: "mode", kind: "select", value, choices: [{ value, name: value }] };
}

test("only an option that repeats the modes is omitted", () => {
  const options = [modeOption("ask"), modeOption("pair")];
  expect(distinctOptions({ modes, options })).toEqual([modeOption("pair")]);
  expect(distinctOptions({ modes: null, options })).toEqual(options);
});
