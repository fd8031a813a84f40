import { expect, test } from "vitest";
import type { DurableEvent, PendingRequest, TurnStarted } from "#sdk";
import { advance, EMPTY_VIEW, prepend, type SessionView } from "#sdk/view";
import { logOf } from "#sdk/view/testing/log-of";
import { KEPT_ITEMS, MAX_ITEMS, withEarlier, withoutFirstItems, withoutFirstTurn } from "./earlier-events.ts";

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

test("a view that begins within a turn shows its prompt, and the requests that nobody has answered", () => {
  const log = longTurn(3);
  const [start, request] = log as [TurnStarted, PendingRequest];
  const earlier = { start, requests: [request] };
  const part = advance(EMPTY_VIEW, log.slice(3));
  const shown = withEarlier(part, earlier);
  expect(shown).toMatchObject({ turns: [{ start }], activeTurn: { start }, requests: [request] });
  expect(withEarlier({ ...part }, earlier).turns[0]).toBe(shown.turns[0]);
  const answer = logOf({ type: "question_answered", requestId: "open", dismissed: true, userId: "eve" }).map((event) => ({
    ...event,
    seq: 99,
  }));
  expect(withEarlier(advance(part, answer), earlier).requests).toEqual([]);
  const whole = prepend(part, log);
  expect(withEarlier(whole, earlier)).toBe(whole);
});
