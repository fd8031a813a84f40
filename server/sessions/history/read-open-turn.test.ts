import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { SESSION_MIGRATIONS } from "../../core/storage/schema/schema.ts";
import { type ReadTurn, trackTurn } from "../state/open-turn.ts";
import type { Query } from "./history.ts";
import { readOpenTurn } from "./read-open-turn.ts";

const SAID = new Set(["turn_started", "steered", "turn_complete", "turn_stopped", "turn_error"]);
const usage = { inputTokens: 0, outputTokens: 0 };
const options = [{ optionId: "yes", name: "Yes", kind: "allow_once" as const }];

/** Turns in which every kind of step is started, ended, and started again. */
const LOG: DurableEventBody[] = [
  { type: "turn_started", turnId: "t1", text: "go", userId: "ada" },
  { type: "tool_call_start", turnId: "t1", toolCallId: "a", toolName: "read" },
  { type: "permission_requested", turnId: "t1", requestId: "p", toolCallId: "a", title: "May I?", options },
  { type: "thinking.start", turnId: "t1" },
  { type: "usage.updated", turnId: "t1", inputTokens: 5, outputTokens: 0 },
  { type: "usage.updated", turnId: "t1", inputTokens: 9, outputTokens: 1, creditsSpent: "1" },
  { type: "turn_stopped", turnId: "t1", partialText: "", usage },
  { type: "turn_started", turnId: "t2", text: "again", userId: "ada" },
  { type: "thinking.start", turnId: "t2" },
  { type: "thinking.progress", turnId: "t2", text: "h" },
  { type: "thinking.progress", turnId: "t2", text: "m" },
  { type: "thinking.complete", turnId: "t2", text: "hm" },
  { type: "tool_call_start", turnId: "t2", toolCallId: "a", toolName: "read" },
  { type: "tool_call", turnId: "t2", toolCallId: "a", toolName: "read", input: { terminalId: "x", requestId: "p" } },
  { type: "terminal.stream", turnId: "t2", terminalId: "a", stream: "stdout", data: "." },
  { type: "tool_call_start", turnId: "t2", toolCallId: "b", toolName: "run" },
  { type: "permission_requested", turnId: "t2", requestId: "p", toolCallId: "b", title: "May I?", options },
  { type: "question_requested", turnId: "t2", requestId: "q", question: "Who?" },
  { type: "approval_resolved", turnId: "t2", requestId: "p", approved: true, userId: "ada" },
  { type: "tool_error", turnId: "t2", toolCallId: "a", message: "No." },
  { type: "thinking.start", turnId: "t2" },
  { type: "thinking.progress", turnId: "t2", text: "well" },
  { type: "terminal.complete", turnId: "t2", terminalId: "a" },
  { type: "question_answered", turnId: "t2", requestId: "q", dismissed: true, userId: "ada" },
  { type: "thinking.complete", turnId: "t2", text: "well" },
  { type: "tool_result", turnId: "t2", toolCallId: "b", output: null },
  { type: "turn_complete", turnId: "t2", finalText: "", stopReason: "end_turn", usage },
  { type: "turn_started", turnId: "t3", text: "more", userId: "ada" },
  { type: "tool_call", turnId: "t3", toolCallId: "z", toolName: "read", input: {} },
  { type: "steered", turnId: "t3", content: "faster", userId: "ada" },
  { type: "tool_call_start", turnId: "t3", toolCallId: "y", toolName: "run" },
  { type: "tool_call_start", turnId: "t3", toolCallId: "x", toolName: "run" },
  { type: "tool_call", turnId: "t3", toolCallId: "y", toolName: "run", input: {} },
  { type: "terminal.stream", turnId: "t3", terminalId: "w", stream: "stdout", data: "." },
  { type: "terminal.stream", turnId: "t3", terminalId: "v", stream: "stdout", data: "." },
  { type: "terminal.stream", turnId: "t3", terminalId: "w", stream: "stdout", data: "." },
  { type: "question_requested", turnId: "t3", requestId: "z", question: "Who?" },
  { type: "tool_result", turnId: "t3", toolCallId: "z", output: null },
  { type: "turn_error", turnId: "t3", code: "AGENT_FAILED", message: "It crashed.", retryable: true },
];

test("for every prefix of a log, readOpenTurn returns the same as reading all events", async () => {
  const database = new Database(":memory:");
  onTestFinished(() => void database.close());
  for (const step of SESSION_MIGRATIONS) database.exec(step);
  const query: Query = async <Row>(sql: string, params: readonly unknown[]) => database.prepare(sql).all(...params) as Row[];
  expect(await readOpenTurn(query)).toBeNull();
  let tracked: ReadTurn | null = null;
  for (const [index, event] of LOG.entries()) {
    database.prepare("INSERT INTO stored_events (seq, type, json) VALUES (?, ?, ?)").run(index + 1, event.type, JSON.stringify(event));
    if (SAID.has(event.type)) database.prepare("INSERT INTO said (seq) VALUES (?)").run(index + 1);
    tracked = trackTurn(tracked, event);
    const { text: _, ...expected } = tracked ?? { text: "" };
    expect(await readOpenTurn(query)).toEqual(tracked === null ? null : expected);
  }
});
