import { expect, test } from "vitest";
import type { DurableEvent, StateSnapshot } from "../generated/types.ts";
import { advance, prepend } from "./advance.ts";
import { changeOf, EMPTY_VIEW, type SessionView, type TurnItem, titleOf } from "./session-view.ts";
import { type EventBody, logAfter, logOf, SESSION_ID } from "./testing/log-of.ts";

const STARTED: EventBody = { type: "turn_started", text: "Do it", userId: "dana" };
const DONE: EventBody = { type: "turn_complete", finalText: "", stopReason: "end_turn", usage: { inputTokens: 1, outputTokens: 2 } };

function viewOf(...bodies: EventBody[]): SessionView {
  return advance(EMPTY_VIEW, logOf(...bodies));
}

function itemsOf(...bodies: EventBody[]): readonly TurnItem[] {
  return viewOf(STARTED, ...bodies).turns[0]?.items ?? [];
}

function snapshotOf(fields: Partial<StateSnapshot>): StateSnapshot {
  const session = { id: SESSION_ID, status: "running", usage: EMPTY_VIEW.usage } as StateSnapshot["session"];
  const state = { type: "state_snapshot", session, epoch: "first", lastSeq: 0, resume: "live", replayFrom: 1 } as const;
  const settings = { modes: null, options: [], commands: [] };
  return { ...state, activeTurn: null, pendingRequests: [], queuedTurns: [], settings, participants: 1, ...fields };
}

test("text is one item until something else comes between, or the agent begins another message", () => {
  const items = itemsOf(
    { type: "text_delta", text: "One " },
    { type: "text_delta", text: "text" },
    { type: "steered", content: "Hurry", userId: "eve" },
    { type: "text_delta", text: "Two", messageId: "m1" },
    { type: "text_delta", text: "Three", messageId: "m2" },
    { type: "text_delta", text: "A cat", messageId: "m2", media: { mimeType: "image/png", data: "AA==" } },
  );
  expect(items.map((item) => (item.type === "text" ? item.text : item.type))).toEqual(["One text", "note", "Two", "Three", "A cat"]);
  expect(items[1]).toMatchObject({ event: { content: "Hurry", userId: "eve" } });
});

test("the warning of unstored files follows the events, except those that a snapshot includes", () => {
  const warned = viewOf({ type: "files_unstored" });
  const fork = advance(EMPTY_VIEW, [snapshotOf({ lastSeq: 1 }), ...logOf({ type: "files_unstored" })]);
  const rejoined = advance(warned, [snapshotOf({ lastSeq: 1, resume: "continued", replayFrom: 2 })]);
  const ended = (["files_stored", "files_lost"] as const).map((type) =>
    viewOf({ type: "files_unstored" }, { type, afterSeq: 0 } as EventBody),
  );
  expect([warned, fork, rejoined, ...ended].filter(({ hasUnstoredFiles }) => hasUnstoredFiles)).toEqual([warned]);
});

test("a limit that is exceeded between turns is a note of the latest turn", () => {
  const exceeded = { type: "sandbox.limit_exceeded", resource: "memory", limit: 1, killed: "sandbox", setting: "S", message: "M" } as const;
  const view = advance(viewOf(STARTED, DONE), [{ ...exceeded, sessionId: SESSION_ID, seq: 3, ts: 0 }]);
  expect(view).toMatchObject({ activeTurn: null, turns: [{ items: [{ type: "note", event: exceeded }] }] });
});

test("a tool call has everything that its events and its permission request said", () => {
  const diff = { type: "diff", path: "a.ts", oldText: null, newText: "a" } as const;
  const [item, ...others] = itemsOf(
    { type: "tool_call_start", toolCallId: "t", toolName: "write", kind: "edit" },
    { type: "tool_call_delta", toolCallId: "t", delta: '{"path":' },
    { type: "tool_call", toolCallId: "t", toolName: "write", input: { path: "a.ts" } },
    { type: "permission_requested", requestId: "r", toolCallId: "t", title: "Write a.ts", content: [diff], options: [] },
    { type: "approval_resolved", requestId: "r", approved: true, userId: "dana" },
    { type: "tool_result", toolCallId: "t", output: 1, durationMs: 5 },
  );
  expect(item).toEqual({
    type: "tool",
    key: "tool t",
    id: "t",
    name: "write",
    title: "Write a.ts",
    kind: "edit",
    status: "completed",
    input: { path: "a.ts" },
    content: [diff],
    output: 1,
    terminals: [],
    startedAt: 20,
    endedAt: 70,
    durationMs: 5,
  });
  expect(others).toMatchObject([{ type: "request", request: { title: "Write a.ts" }, answer: { userId: "dana", approved: true } }]);
});

test("the output of a terminal moves to the tool call that it turns out to belong to", () => {
  const run: EventBody[] = [
    { type: "tool_call_start", toolCallId: "t", toolName: "run" },
    { type: "terminal.stream", terminalId: "x", stream: "stdout", data: "one\n" },
    { type: "terminal.complete", terminalId: "x", exitCode: 3 },
  ];
  const terminal = { id: "x", text: "one\n", hasEnded: true, exitCode: 3 };
  expect(itemsOf(...run)).toMatchObject([
    { type: "tool", terminals: [] },
    { type: "terminal", terminal },
  ]);
  const ended: EventBody = { type: "tool_result", toolCallId: "t", output: null, content: [{ type: "terminal", terminalId: "x" }] };
  expect(itemsOf(...run, ended)).toMatchObject([{ type: "tool", terminals: [terminal] }]);
});

test("a thought that only its end has told has its text", () => {
  expect(itemsOf({ type: "thinking.start" }, { type: "thinking.complete", text: "Hm" })).toEqual([
    { type: "thought", key: "thought 2", text: "Hm", startedAt: 20, endedAt: 30 },
  ]);
});

test("requests are open until they are answered or their turn ends", () => {
  const ask = (requestId: string): EventBody => ({ type: "question_requested", requestId, question: `${requestId}?` });
  const asked = logOf(STARTED, ask("a"), ask("b"), ask("c"));
  const view = advance(EMPTY_VIEW, asked);
  expect(view.requests.map(({ requestId }) => requestId)).toEqual(["a", "b", "c"]);
  const answered = advance(view, logAfter(asked, { type: "question_answered", requestId: "b", dismissed: true, userId: "eve" }));
  expect(answered.requests).toEqual([asked[1], asked[3]]);
  const ended = advance(view, logAfter(asked, DONE));
  expect(ended).toMatchObject({ requests: [], activeTurn: null, turns: [{ end: { type: "turn_complete", stopReason: "end_turn" } }] });
});

test("usage counts all turns but failed ones, and costs in the first currency", () => {
  const turn = (turnId: string, cost: { amount: string; currency: string }): EventBody[] => [
    { ...STARTED, turnId },
    { ...DONE, turnId, usage: { inputTokens: 1, outputTokens: 2, cost } },
  ];
  const { usage, turns } = viewOf(
    ...turn("a", { amount: "0.25", currency: "EUR" }),
    ...turn("b", { amount: "9", currency: "USD" }),
    { ...STARTED, turnId: "c" },
    { type: "usage.updated", turnId: "c", inputTokens: 50, outputTokens: 50 },
    { type: "turn_error", turnId: "c", code: "AGENT_FAILED", message: "No", retryable: true },
    ...turn("d", { amount: "1.75", currency: "EUR" }),
  );
  expect(usage).toEqual({ inputTokens: 3, outputTokens: 6, cost: { amount: "2", currency: "EUR" } });
  expect(turns[2]).toMatchObject({ usage: { inputTokens: 50 }, end: { code: "AGENT_FAILED" } });
});

test("changes to a file are one change", () => {
  const change = (path: string, iteration: number, kind: "created" | "modified" | "deleted"): EventBody => {
    return { type: "file_changed", path, iteration, size: 1, hash: "", change: kind };
  };
  const { files } = viewOf(
    STARTED,
    change("new", 1, "created"),
    change("gone", 1, "created"),
    change("old", 4, "modified"),
    change("new", 2, "modified"),
    change("gone", 1, "deleted"),
    change("old", 5, "deleted"),
  );
  expect(files.map((file) => [file.path, changeOf(file), file.first.iteration, file.last.iteration])).toEqual([
    ["new", "created", 1, 2],
    ["gone", null, 1, 1],
    ["old", "deleted", 4, 5],
  ]);
});

test("only what an event changes becomes another object", () => {
  const first = logOf(STARTED, { type: "tool_call_start", toolCallId: "t", toolName: "run" }, DONE, { ...STARTED, turnId: "turn-2" });
  const before = advance(EMPTY_VIEW, first);
  const second = logAfter(
    first,
    { type: "tool_call_start", turnId: "turn-2", toolCallId: "t", toolName: "run" },
    { type: "text_delta", turnId: "turn-2", text: "Hello" },
  );
  const between = advance(before, second);
  const after = advance(between, logAfter([...first, ...second], { type: "text_delta", turnId: "turn-2", text: "!" }));
  expect(after.turns[0]).toBe(before.turns[0]);
  expect(after.turns[1]).not.toBe(between.turns[1]);
  expect(after.turns[1]?.items[0]).toBe(between.turns[1]?.items[0]);
  expect(after.turns[1]?.items[1]).toMatchObject({ text: "Hello!" });
  expect(after.requests).toBe(before.requests);
  expect(advance(after, first)).toBe(after);
  expect(advance(after, [])).toBe(after);
});

test("events of later versions are skipped, also if they name a turn that has not begun", () => {
  const later = { type: "turn_imagined", turnId: "turn-1", text: "?" } as unknown as EventBody;
  const view = viewOf(later, STARTED, later, { type: "text_delta", text: "Hello" });
  expect(view).toMatchObject({ lastSeq: 4, turns: [{ id: "turn-1", items: [{ text: "Hello" }] }] });
  expect(view.turns).toHaveLength(1);
});

test("a view that begins with a running turn knows its text and requests, and its beginning once that is put in front", () => {
  const log = logOf(STARTED, { type: "text_delta", text: "One " }, { type: "question_requested", requestId: "r", question: "Who?" });
  const activeTurn = { turnId: "turn-1", startedAt: 10, text: "One " };
  const pendingRequests = log.slice(2) as StateSnapshot["pendingRequests"];
  const joined = advance(EMPTY_VIEW, [snapshotOf({ lastSeq: 3, replayFrom: 4, activeTurn, pendingRequests })]);
  expect(joined).toMatchObject({ status: "running", activeTurn: { earlierText: "One ", startedAt: 10 }, requests: [{ question: "Who?" }] });
  const more = logAfter(
    log,
    { type: "text_delta", text: "two" },
    { type: "question_answered", requestId: "r", dismissed: true, userId: "eve" },
  );
  const whole = advance(EMPTY_VIEW, [...log, ...more]);
  expect(prepend(advance(joined, more), log)).toEqual({ ...whole, epoch: "first", status: "running" });
});

test("a view continues after a reconnect, and begins again where it misses events or the log was replaced", () => {
  const log = logOf(STARTED, { type: "text_delta", text: "One" }, DONE);
  const view = advance(advance(EMPTY_VIEW, [snapshotOf({ replayFrom: 1 })]), log);
  const more = logAfter(log, { ...STARTED, turnId: "turn-2" });
  const resumed = snapshotOf({ resume: "continued", lastSeq: 4, replayFrom: 4 });
  expect(advance(view, [resumed, ...more]).turns).toMatchObject([{ id: "turn-1" }, { id: "turn-2" }]);
  expect(advance(view, [{ ...resumed, replayFrom: 5 }])).toMatchObject({ firstSeq: 5, lastSeq: 4, turns: [] });
  const snapshot = snapshotOf({ epoch: "second", resume: "reset", replayFrom: 1 });
  const replaced = advance(view, [{ type: "reset", snapshot }, ...logOf({ ...STARTED, turnId: "turn-9" })]);
  expect(replaced).toMatchObject({ epoch: "second", firstSeq: 1, lastSeq: 1, turns: [{ id: "turn-9" }] });
  expect(advance(view, [snapshot])).toMatchObject({ epoch: "second", lastSeq: 0, turns: [] });
});

test("replayed events give the view of those who saw them live", () => {
  const log = logOf(STARTED, { type: "text_delta", text: "One" }, DONE, { type: "session_state", status: "ready", previous: "running" });
  const live = log.reduce<SessionView>((view, event) => advance(view, [event]), advance(EMPTY_VIEW, [snapshotOf({ replayFrom: 1 })]));
  const session = { ...snapshotOf({}).session, status: "ready", usage: live.usage } as const;
  const snapshot = snapshotOf({ session, lastSeq: 4, replayFrom: 1, resume: "continued" });
  expect(advance(EMPTY_VIEW, [snapshot, ...log])).toEqual(live);
});

test("earlier events are rejected if some between them and the view are missing", () => {
  const log: DurableEvent[] = logOf(STARTED, { type: "text_delta", text: "One" }, { type: "text_delta", text: "Two" }, DONE);
  const view = advance(EMPTY_VIEW, log.slice(3));
  expect(() => prepend(view, log.slice(0, 2))).toThrow(new RangeError("The events from 3 to 3 are missing. Read them, too."));
  expect(prepend(view, log)).toEqual(advance(EMPTY_VIEW, log));
  expect(prepend(view, [])).toBe(view);
});

test("a tool call is called by its title, its name or its ID", () => {
  const titles = itemsOf(
    { type: "tool_call_start", toolCallId: "a", toolName: "read", title: "Read it" },
    { type: "tool_call", toolCallId: "b", toolName: "write", input: {} },
    { type: "tool_result", toolCallId: "c", output: null },
  ).map((item) => item.type === "tool" && titleOf(item));
  expect(titles).toEqual(["Read it", "write", "c"]);
});

test("the queue follows what people do with it, and a withdrawn turn is never shown", () => {
  const queued = (turnId: string) => ({ turnId, text: turnId, userId: "dana" });
  const view = advance(EMPTY_VIEW, [snapshotOf({ queuedTurns: [queued("a"), queued("b")] })]);
  const joined = advance(view, [{ type: "turn_queued", sessionId: SESSION_ID, turn: queued("c"), position: 1 }]);
  expect(joined.queue.map(({ text }) => text)).toEqual(["c", "a", "b"]);
  const changed = advance(
    joined,
    logOf(
      { type: "queue.updated", order: ["b", "a", "c"], changed: { turnId: "b", text: "other" }, userId: "eve" },
      { type: "queue.updated", order: ["b", "a"], withdrawn: "c", userId: "eve" },
      { ...STARTED, turnId: "b" },
      { ...DONE, turnId: "b" },
      { ...STARTED, turnId: "c", withdrawn: true },
      { type: "turn_stopped", partialText: "", usage: { inputTokens: 0, outputTokens: 0 }, turnId: "c", withdrawn: true },
    ),
  );
  expect(changed.queue).toEqual([queued("a")]);
  expect(changed.turns.map(({ id }) => id)).toEqual(["b"]);
  // A reconnect may tell of turns that have started since.
  expect(advance(changed, [{ type: "queue", turns: [queued("b"), queued("d")] }]).queue).toEqual([queued("d")]);
});

test("a view that begins with a snapshot has the settings that the agent reported before", () => {
  const option = { optionId: "fast", name: "Fast", kind: "boolean", value: true } as const;
  const commands = [{ name: "plan", description: "Plans" }];
  const view = advance(EMPTY_VIEW, [snapshotOf({ settings: { modes: null, options: [option], commands } })]);
  expect(view).toMatchObject({ settings: { modes: null, options: [option] }, commands });
  expect(advance(EMPTY_VIEW, [snapshotOf({})])).toMatchObject({ settings: null, commands: null });
});

test("turns that were rewound are gone, and restored files are among the changed ones", () => {
  const view = viewOf(
    { ...STARTED, turnId: "turn-1" },
    { ...DONE, turnId: "turn-1" },
    { ...STARTED, turnId: "turn-2" },
    { type: "plan.updated", entries: [], turnId: "turn-2" },
    { type: "file_changed", path: "a", iteration: 1, size: 1, hash: "", change: "created", turnId: "turn-2" },
    { ...DONE, turnId: "turn-2" },
    { type: "session_rewound", fromTurnId: "turn-2", afterSeq: 2, userId: "dana" },
    { type: "file_restored", path: "a", iteration: 1, size: 0, hash: "", change: "deleted", userId: "dana" },
  );
  expect(view.turns.map(({ id }) => id)).toEqual(["turn-1"]);
  expect(view).toMatchObject({ plan: null, usage: { inputTokens: 2, outputTokens: 4 }, files: [{ path: "a" }] });
  expect(view.files.map(changeOf)).toEqual([null]);
});

test("a new conversation keeps the turns but not the plan, and a rewind across it removes its start", () => {
  const events: Parameters<typeof viewOf> = [
    { ...STARTED, turnId: "turn-1" },
    { type: "plan.updated", entries: [], turnId: "turn-1" },
    { ...DONE, turnId: "turn-1" },
    { type: "conversation.started", agentType: "echo", userId: "dana" },
    { ...STARTED, turnId: "turn-2" },
    { type: "context.restored", how: "lost", messages: 0, isIntended: true, turnId: "turn-2" },
    { ...DONE, turnId: "turn-2" },
  ];
  expect(viewOf(...events)).toMatchObject({ plan: null, turns: [{}, { items: [] }], workspaceEvents: [{ seq: 4 }] });
  expect(viewOf(...events, { type: "session_rewound", fromTurnId: "turn-1", afterSeq: 0, userId: "dana" }).workspaceEvents).toEqual([]);
});
