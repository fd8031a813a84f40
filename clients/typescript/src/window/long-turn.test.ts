import { expect, test } from "vitest";
import type { DurableEvent, TurnStarted } from "../generated/types.ts";
import { advance, prepend } from "../view/advance.ts";
import { EMPTY_VIEW, type SessionView } from "../view/session-view.ts";
import { logOf } from "../view/testing/log-of.ts";
import { KEPT_ITEMS, MAX_ITEMS, withoutFirstItems, withoutFirstTurn, withStart } from "./long-turn.ts";

/** A turn with a request that is open, and then with this many finished tool calls. */
function longTurn(calls: number): DurableEvent[] {
  return logOf(
    { type: "turn_started", text: "Continue", userId: "dana" },
    { type: "question_requested", requestId: "open", question: "Who?" },
    { type: "tool_call_start", toolCallId: "server", toolName: "serve" },
    ...Array.from({ length: calls }, (_, call) => [
      { type: "tool_call_start" as const, toolCallId: `call-${call}`, toolName: "read" },
      { type: "tool_result" as const, toolCallId: `call-${call}`, output: call },
    ]).flat(),
  );
}

const keysOf = ({ turns }: SessionView) => turns.flatMap(({ items }) => items.map(({ key }) => key));

test("a running turn loses its first items when it is very long, but not what is open, and gets them back as they were", () => {
  const log = longTurn(MAX_ITEMS - 2);
  const whole = advance(EMPTY_VIEW, log);
  expect(withoutFirstItems(whole)).toBe(whole);
  const more = logOf({ type: "steered", content: "Hurry", userId: "dana" }).map((event) => ({ ...event, seq: log.length + 1 }));
  const longer = advance(whole, more);
  const shorter = withoutFirstItems(longer);
  expect(keysOf(shorter).slice(0, 3)).toEqual(["request open", "tool server", `tool call-${MAX_ITEMS - KEPT_ITEMS - 1}`]);
  expect(keysOf(shorter)).toHaveLength(KEPT_ITEMS + 2);
  expect(shorter.requests).toBe(longer.requests);
  expect(shorter.activeTurn).toBe(shorter.turns[0]);
  expect(prepend(withoutFirstTurn(shorter), [...log, ...more])).toEqual(longer);
  expect(prepend(withoutFirstTurn(shorter), more).requests).toEqual(longer.requests);
});

test("the first turn is put back in front of later ones", () => {
  const end: DurableEvent[] = logOf(
    { type: "turn_started", text: "One", userId: "dana" },
    { type: "turn_stopped", partialText: "", usage: { inputTokens: 1, outputTokens: 1 } },
    { type: "turn_started", text: "Two", userId: "dana", turnId: "turn-2" },
  );
  const view = advance(EMPTY_VIEW, end);
  const later = withoutFirstTurn(view);
  expect(later).toMatchObject({ firstSeq: 3, turns: [{ id: "turn-2" }], activeTurn: { id: "turn-2" } });
  expect(prepend(later, end)).toEqual(view);
});

test("a view that begins within a turn shows its prompt, and gets the rest of that turn", () => {
  const log = longTurn(3);
  const start = log[0] as TurnStarted;
  const shown = withStart(advance(EMPTY_VIEW, log.slice(3)), start);
  expect(shown).toMatchObject({ turns: [{ start }], activeTurn: { start } });
  expect(prepend(shown, log)).toEqual(advance(EMPTY_VIEW, log));
});
