import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { useSample } from "../../../scripts/test/sample.ts";
import { eventChecker } from "../../agents/testing/event-schema.ts";
import { limitEvent, limitTurnText } from "./limit-event.ts";

const sample = useSample();

const violation = eventChecker();
const turnId = "00000000-0000-4000-8000-000000000001";
const result = (output: unknown, more: object = {}): DurableEventBody =>
  ({ type: "tool_result", turnId, toolCallId: "call-1", output, ...more }) as DurableEventBody;

/** Maximum size that the log adds to an event. */
const HEAD = { sessionId: "00000000-0000-4000-8000-000000000000", seq: Number.MAX_SAFE_INTEGER, ts: Number.MAX_SAFE_INTEGER };

function expectFits(event: DurableEventBody): void {
  expect(jsonBytes({ ...event, ...HEAD })).toBeLessThanOrEqual(LIMITS.eventBytes);
  expect(violation(event as DurableEvent)).toBeNull();
}

test("an event that fits is returned unchanged", () => {
  const event = result({ ok: true, text: "x".repeat(500_000) });
  expect(limitEvent(event)).toBe(event);
});

test.each([
  ["one long text", result("x".repeat(2 * LIMITS.eventBytes))],
  ["one long text of many bytes a character", result("👋".repeat(LIMITS.eventBytes / 2))],
  ["one long text that JSON escapes", result("\u0001".repeat(LIMITS.eventBytes / 2))],
  ["many short texts", result(Array.from({ length: 200_000 }, () => "short text"))],
  ["many fields", result(Object.fromEntries(Array.from({ length: 100_000 }, (_, index) => [`field-${index}`, index])))],
  ["long names of fields", result(Object.fromEntries([["n".repeat(2 * LIMITS.eventBytes), 1]]))],
  [
    "a long list of diffs",
    result(null, { content: Array.from({ length: 5000 }, () => ({ type: "diff", path: "a", oldText: null, newText: "y".repeat(400) })) }),
  ],
  ["a long message", { type: "tool_error", turnId, toolCallId: "call-1", message: "m".repeat(2 * LIMITS.eventBytes) } as DurableEventBody],
  [
    "much of a terminal",
    { type: "terminal.stream", turnId, terminalId: "t", stream: "stdout", data: "d".repeat(2 * LIMITS.eventBytes) } as DurableEventBody,
  ],
])("%s is truncated until the event fits, and the event stays valid", (_name, event) => {
  const limited = limitEvent(event);
  expect(limited).not.toBe(event);
  expectFits(limited);
});

test("if truncating output is sufficient, content stays complete", () => {
  const content = [{ type: "text", text: "x".repeat(LIMITS.eventBytes * 0.9) }];
  expect(limitEvent(result(content[0]?.text, { content }))).toMatchObject({ content });
});

test("a truncated text keeps both ends, and says how much is missing", () => {
  const { output } = limitEvent(result(`a${"x".repeat(2 * LIMITS.eventBytes)}z`)) as unknown as { output: string };
  const [, head = "", missing, tail = ""] = /^(ax+)… \[(\d+) characters cut\]\n(x+z)$/.exec(output) ?? [];
  expect(head.length + Number(missing) + tail.length).toBe(2 * LIMITS.eventBytes + 2);
});

test("a truncated list keeps both ends, and says how much is missing", () => {
  const lines = Array.from({ length: 200_000 }, (_, index) => `line ${index}`);
  const content = lines.map((path) => ({ type: "diff", path, oldText: "a", newText: "b" }));
  expect(limitEvent(result(lines, { content }))).toMatchObject({
    output: [...lines.slice(0, 100), "[199800 items cut]", ...lines.slice(-100)],
    content: [...content.slice(0, 100), { type: "text", text: "[199800 items cut]" }, ...content.slice(-100)],
  });
});

test("content that cannot be shortened is replaced by a note", () => {
  const media = { mimeType: "image/png", data: "A".repeat(LIMITS.eventBytes) };
  expect(limitEvent(result(null, { content: [{ type: "text", text: "", media }] }))).toMatchObject({
    content: [{ type: "text", text: "[left out: too large]" }],
  });
});

test("a request keeps the change near the end of a large file", () => {
  const same = "same line\n".repeat(70_000);
  const content = [{ type: "diff" as const, path: "a", oldText: `${same}old\n`, newText: `${same}new\n` }];
  const kept = `[… 699970 unchanged characters …]\n${"same line\n".repeat(3)}`;
  const request = limitEvent({ type: "permission_requested", turnId, requestId: turnId, title: "Edit", options: [], content });
  expect(request.content).toEqual([{ type: "diff", path: "a", oldText: `${kept}old\n`, newText: `${kept}new\n` }]);
});

test.each([200, 100_000])("an input of %d levels is truncated", (levels) => {
  let deep: unknown = "bottom";
  for (let level = 0; level < levels; level++) deep = [deep];
  const event = limitEvent(result(deep));
  expectFits(event);
  expect(JSON.stringify(event)).toContain('["[cut]"]');
});

test("for any value, the event fits the limit and stays valid", async () => {
  const long = fc
    .tuple(fc.string({ maxLength: 20 }), fc.integer({ min: 1, max: 120_000 }))
    .map(([text, times]) => text.repeat(times).slice(0, 3_000_000));
  const values = fc.oneof(
    long,
    fc.array(long, { maxLength: 4 }),
    fc.dictionary(fc.string({ maxLength: 10 }), long, { maxKeys: 4 }),
    fc.jsonValue(),
  );
  await fc.assert(
    fc.property(values, (output) => expectFits(limitEvent(result(output)))),
    sample.runs(15, 60),
  );
});

test("the text of a turn is truncated between characters so that its final event fits", () => {
  expect(limitTurnText("short")).toBe("short");
  for (const said of ["x".repeat(2 * LIMITS.eventBytes), "👋".repeat(LIMITS.eventBytes), "\u0001".repeat(LIMITS.eventBytes)]) {
    const finalText = limitTurnText(said);
    expect(finalText.isWellFormed()).toBe(true);
    expect(finalText).toMatch(/.… \[\d+ characters cut\]\n./su);
    expectFits({ type: "turn_complete", turnId, finalText, stopReason: "end_turn", usage: { inputTokens: 0, outputTokens: 0 } });
  }
});
