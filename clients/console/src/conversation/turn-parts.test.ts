import { expect, test } from "vitest";
import type { DurableEvent } from "#sdk";
import { advance, EMPTY_VIEW, type TurnView } from "#sdk/view";
import { hasEdits, isQuiet, runTitle, turnBlocks, turnParts } from "./turn-parts.ts";

const RULE = "Look. Otherwise answer NOTHING_TO_REPORT.";

const sessionId = "11111111-1111-4111-8111-111111111111";
const turnId = "22222222-2222-4222-8222-222222222222";

type Body = { type: DurableEvent["type"]; [field: string]: unknown };

/** Returns the parts of a turn with some events. */
function partsAfter(...bodies: Body[]) {
  const start: Body = { type: "turn_started", text: "go", userId: "ada" };
  const events = [start, ...bodies].map(
    (body, index) => ({ sessionId, turnId, seq: index + 1, ts: index, ...body }) as unknown as DurableEvent,
  );
  return turnParts(advance(EMPTY_VIEW, events).turns[0]?.items ?? []);
}

const tool = (toolCallId: string, kind: string): Body[] => [
  { type: "tool_call_start", toolCallId, toolName: kind, kind },
  { type: "tool_call", toolCallId, toolName: kind, input: {} },
  { type: "tool_result", toolCallId, output: null },
];
const permission: Body = { type: "permission_requested", requestId: "r", toolCallId: "run", title: "Run", options: [] };

test("calls and the thoughts between them are one run, until the agent writes or presents a plan", () => {
  const parts = partsAfter(
    ...tool("a", "read"),
    { type: "thinking.complete", text: "Next." },
    { type: "text_delta", text: "\n\n" },
    ...tool("b", "edit"),
    { type: "text_delta", text: "Hm." },
    ...tool("c", "read"),
    { type: "text_delta", text: "\n\n# Plan" },
    { type: "tool_call_update", toolCallId: "plan", kind: "switch_mode", input: { plan: "# Plan" } },
    ...tool("d", "edit"),
  );
  expect(turnBlocks(parts).map((block) => (block.kind === "run" ? block.steps.length : block.kind))).toEqual([3, "item", 1, 1, 1]);
});

test("the title of a run counts each file once", () => {
  const call = (kind: "read" | "execute" | "other", title = "") => ({ kind, title, diffs: [] });
  const edit = { ...call("other"), diffs: [{ type: "diff" as const, path: "src/a.js", oldText: "", newText: "" }] };
  expect(runTitle([call("read", "Read a"), call("read", "Read a (1 - 5)"), edit, edit, call("execute"), call("other")])).toBe(
    "Edited a.js, ran 1 command, read 1 file, 1 other call",
  );
  const plan = { ...edit, diffs: edit.diffs.map((diff) => ({ ...diff, path: "/home/ada/.claude/plans/jazzy-lantern.md" })) };
  expect(runTitle([plan])).toBe("Edited the plan");
  const several = { ...edit, diffs: [..."abcd"].flatMap((path) => edit.diffs.map((diff) => ({ ...diff, path }))) };
  expect(runTitle([several])).toBe("Edited a, b and 2 more");
});

test("only a completed edit within the workspace counts as a change", () => {
  const edits = (path: string, status: "completed" | "pending") =>
    hasEdits([
      {
        type: "tool",
        key: "1",
        id: "1",
        title: "Edit",
        kind: "edit",
        status,
        terminals: [],
        content: [{ type: "diff", path, oldText: "", newText: "a" }],
      },
    ]);
  expect([edits("a.js", "completed"), edits("a.js", "pending"), edits("/plans/a.md", "completed")]).toEqual([true, false, false]);
});

test("a permission belongs to its tool call, and an open request is not a separate part", () => {
  const asked = [{ type: "tool_call_start", toolCallId: "run", toolName: "run", kind: "execute" }, permission] as Body[];
  expect(partsAfter(...asked)).toMatchObject([{ kind: "tool", permission: "waiting" }]);
  const answer: Body = { type: "approval_resolved", requestId: "r", optionId: "allow", approved: true, userId: "ada" };
  expect(partsAfter(...asked, answer)).toMatchObject([{ kind: "tool", permission: { approved: true, userId: "ada" } }]);
});

test("an answered question is shown with its answer, an open one is not", () => {
  const question: Body = { type: "question_requested", requestId: "q", question: "Who?" };
  expect(partsAfter(question)).toEqual([]);
  const answer: Body = { type: "question_answered", requestId: "q", answers: { name: "Ada" }, dismissed: false, userId: "ada" };
  expect(partsAfter(question, answer)).toMatchObject([
    { kind: "question", question: { question: "Who?" }, answer: { answers: { name: "Ada" } } },
  ]);
});

test("the work of a sub-agent follows its tool call, and does not split the text of the agent", () => {
  const call = (id: string, parent = {}) => ({ type: "tool", key: id, id, status: "completed", terminals: [], ...parent }) as const;
  const said = (text: string) => ({ type: "subagent", key: text, parentId: "task", kind: "message", text }) as const;
  const parts = turnParts([
    call("task"),
    { type: "text", key: "1", text: "Wai" },
    call("inner", { parentId: "task" }),
    said("Fou"),
    { type: "text", key: "2", text: "ting" },
    said("nd"),
    call("late", { parentId: "of an earlier turn" }),
  ]);
  expect(parts).toMatchObject([
    { key: "task", work: [{ key: "inner" }, { item: { text: "Found" } }] },
    { item: { text: "Waiting" } },
    { tool: { title: "Sub-agent" }, work: [{ key: "late" }] },
  ]);
});

const turn = (prompt: string, answer: string, end = "turn_complete") =>
  ({ start: { text: prompt }, end: { type: end }, items: [{ type: "text", text: answer }] }) as unknown as TurnView;

test("a turn is quiet if its agent was asked to report, and has nothing", () => {
  expect(isQuiet(turn(RULE, "All is well.\n\n**NOTHING_TO_REPORT**\n"))).toBe(true);
  expect(isQuiet(turn(RULE, "The disk is full."))).toBe(false);
  expect(isQuiet(turn("Say it.", "NOTHING_TO_REPORT"))).toBe(false);
  expect(isQuiet(turn(RULE, "NOTHING_TO_REPORT", "turn_stopped"))).toBe(false);
  const quiet = turn(RULE, "NOTHING_TO_REPORT");
  const notice = { type: "note", key: "note 1", event: { type: "agent.notice", consent: {} } } as unknown as TurnView["items"][number];
  expect(isQuiet({ ...quiet, items: [notice, ...quiet.items] })).toBe(false);
});
