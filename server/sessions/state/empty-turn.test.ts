import { expect, test } from "vitest";
import { turnOutcome } from "../api/background/turn-outcome.ts";
import { complete, play, turn, use } from "../testing/machine-inputs.ts";
import type { Input } from "./session-machine.ts";

const EMPTY = "The agent ended the turn without an answer, and changed nothing.";
const notice = (title: string, description = "No ticket") =>
  use({ type: "agent.notice", turnId: "t1", severity: "warning", title, description });

test.each<[string, string, Input[], string | undefined]>([
  ["nothing", "Fix it", [], EMPTY],
  [
    "blank text and a thought",
    "Fix it",
    [use({ type: "text_delta", turnId: "t1", text: "\n" }), use({ type: "thinking.start", turnId: "t1" })],
    EMPTY,
  ],
  ["notices", "Fix it", [notice("First"), notice("Blocked.")], `${EMPTY} Last notice: Blocked: No ticket`],
  [
    "a repeated prompt",
    "Fix it",
    [notice("Blocked:", "No ticket\n\n\nOriginal prompt: Fix it")],
    `${EMPTY} Last notice: Blocked: No ticket`,
  ],
  ["nothing after a path", "/src/cart.js is broken", [], EMPTY],
  ["nothing after a command", "/compact now", [], undefined],
  ["text", "Fix it", [use({ type: "text_delta", turnId: "t1", text: "Done." })], undefined],
  ["a tool call", "Fix it", [use({ type: "tool_call_start", turnId: "t1", toolCallId: "c", toolName: "run" })], undefined],
  [
    "a file",
    "Fix it",
    [use({ type: "file_changed", turnId: "t1", path: "a", change: "created", iteration: 1, size: 0, hash: "" })],
    undefined,
  ],
])("the mark of a turn with %s", (_, text, output, reason) => {
  const start: Input[] = [{ kind: "accepted", turn: { ...turn("t1", 1), text } }, { kind: "activated" }];
  const { events } = play([...start, ...output, { kind: "finished", turnId: "t1", outcome: complete }]);
  const [end] = events.filter((event) => event.type === "turn_complete");
  expect(end && turnOutcome({ ...end, sessionId: "s", seq: 1, ts: 1 })).toMatchObject(
    reason === undefined ? { outcome: "completed" } : { outcome: "failed", error: { code: "OUTPUT_INVALID", message: reason } },
  );
});
