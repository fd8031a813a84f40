import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { DurableEvent } from "../generated/types.ts";
import { advance, prepend } from "./advance.ts";
import { EMPTY_VIEW, type TurnItem } from "./session-view.ts";
import { type EventBody, logAfter, logOf } from "./testing/log-of.ts";

const RELEASED = new URL("../../../../scripts/compatibility/released/0.1.0/expected.json", import.meta.url);

const STARTED: EventBody = { type: "turn_started", text: "Do it", userId: "dana" };
const OPEN = logOf(
  STARTED,
  { type: "thinking.start" },
  { type: "thinking.progress", text: "Hm" },
  { type: "tool_call_start", toolCallId: "done", toolName: "read" },
  { type: "tool_result", toolCallId: "done", output: 1, content: [{ type: "terminal", terminalId: "inside" }] },
  { type: "tool_call_start", toolCallId: "waits", toolName: "write" },
  { type: "tool_call", toolCallId: "runs", toolName: "run", input: {} },
  { type: "terminal.stream", terminalId: "alone", stream: "stdout", data: "one" },
  { type: "permission_requested", requestId: "p", title: "Run", toolCallId: "runs", options: [] },
  { type: "question_requested", requestId: "q", question: "Who?" },
);
const FAILED: EventBody = { type: "turn_error", code: "AGENT_FAILED", message: "No", retryable: true };

function stateOf(item: TurnItem): unknown {
  switch (item.type) {
    case "thought":
      return [item.text, item.endedAt];
    case "tool":
      return [item.id, item.status, item.endedAt, item.error, ...item.terminals.map(({ hasEnded }) => hasEnded)];
    case "terminal":
      return [item.terminal.id, item.terminal.hasEnded];
    case "request":
      return [item.id, item.answer];
    default:
      return item.type;
  }
}

test("what a log has left open has ended with its turn", () => {
  const view = advance(EMPTY_VIEW, OPEN);
  const ended = advance(view, logAfter(OPEN, FAILED));
  const [{ seq, ts, sessionId }] = logAfter(OPEN, FAILED) as [DurableEvent];
  const answer = { sessionId, turnId: "turn-1", seq, ts, userId: "system" };
  const error = "The turn ended before the tool finished.";
  expect(ended.turns[0]?.items.map(stateOf)).toEqual([
    ["Hm", ts],
    ["done", "completed", 50, undefined, true],
    ["waits", "interrupted", ts, error],
    ["runs", "interrupted", ts, error],
    ["alone", true],
    ["p", { type: "approval_resolved", requestId: "p", approved: false, ...answer }],
    ["q", { type: "question_answered", requestId: "q", dismissed: true, ...answer }],
  ]);
  expect(ended.requests).toEqual([]);
  expect(view.turns[0]?.items.map(stateOf)).toContainEqual(["waits", "pending", undefined, undefined]);
});

test("an item that earlier events have ended keeps their ending when they are put in front", () => {
  const log = logOf(
    STARTED,
    { type: "thinking.start" },
    { type: "thinking.progress", text: "One " },
    { type: "tool_call_start", toolCallId: "t", toolName: "run" },
    { type: "tool_result", toolCallId: "t", output: 1 },
    { type: "thinking.progress", text: "two" },
    { type: "tool_call_update", toolCallId: "t", title: "Run" },
    FAILED,
  );
  const later = advance(EMPTY_VIEW, log.slice(5));
  expect(later.turns[0]?.items.map(stateOf)).toEqual([
    ["two", 80],
    ["t", "interrupted", 80, "The turn ended before the tool finished."],
  ]);
  const whole = prepend(later, log.slice(0, 5));
  expect(whole).toEqual(advance(EMPTY_VIEW, log));
  expect(whole.turns[0]?.items.map(stateOf)).toEqual([
    ["One two", 80],
    ["t", "completed", 50, undefined],
  ]);
});

test("a session of version 0.1.0 whose turn ended while a tool waited for permission has nothing open", async () => {
  const { sessions } = JSON.parse(await readFile(RELEASED, "utf8")) as { sessions: Record<string, { events: DurableEvent[] }> };
  const killed = Object.values(sessions).find(({ events }) => advance(EMPTY_VIEW, events).requests.length > 0)?.events ?? [];
  const view = advance(EMPTY_VIEW, killed);
  const turnId = view.activeTurn?.id ?? "";
  const ended = advance(view, logAfter(killed, { ...FAILED, turnId }));
  const openOf = (items: readonly TurnItem[] = []) => items.filter((item) => item.type === "tool" && item.endedAt === undefined);
  expect(openOf(view.activeTurn?.items)).toMatchObject([{ id: "call-3", status: "in_progress" }]);
  expect(ended).toMatchObject({ activeTurn: null, requests: [] });
  expect(openOf(ended.turns.at(-1)?.items)).toEqual([]);
  expect(ended.turns.at(-1)?.items.at(-1)).toMatchObject({ type: "request", answer: { approved: false, userId: "system" } });
});
