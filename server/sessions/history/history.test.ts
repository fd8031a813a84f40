import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { HistoryMessage } from "../../../generated/gateway/types.ts";
import { type TextEvent, type TurnText, textParts, trackText } from "../state/turn-text.ts";
import {
  countMessagesBefore,
  readFirstPrompt,
  readHistoryAfter,
  readRewound,
  readTurnDuration,
  readTurnEnd,
  readTurnId,
  readTurnStartAt,
  type TurnEnd,
} from "./history.ts";
import { call, complete, delta, failed, Log, started, stopped } from "./testing/test-log.ts";

const sizeOf = (messages: readonly HistoryMessage[]) => messages.reduce((sum, one) => sum + Buffer.byteLength(JSON.stringify(one)), 0);

test("an empty log has no messages", async () => {
  expect(await new Log().before()).toEqual({ messages: [], nextBeforeSeq: null });
});

test("a turn started by the agent is one message", async () => {
  const log = new Log();
  log.turn("t1", "ask", "answer");
  log.add({ ...started("t2", ""), startedBy: "agent" }, complete("t2", "by the way"));
  const { messages } = await log.before();
  expect(messages.map(({ text }) => text)).toEqual(["ask", "answer", "by the way"]);
  expect(await countMessagesBefore(log.query, Number.MAX_SAFE_INTEGER)).toBe(3);
  expect(await countMessagesBefore(log.query, 2)).toBe(1);
});

test("a message has its attachments", async () => {
  const log = new Log();
  const attachments = [{ mimeType: "image/png", name: "failure.png", size: 1, data: "AA==" }];
  log.add({ ...started("t1", "Why?"), attachments }, complete("t1", "Because."));
  expect((await log.before()).messages).toMatchObject([{ text: "Why?", attachments }, { text: "Because." }]);
});

test("a page has the newest messages in chronological order, and the cursor of the previous page", async () => {
  const log = new Log();
  for (let count = 1; count <= 5; count++) log.turn(`t${count}`, `ask ${count}`, `answer ${count}`);
  const { messages, nextBeforeSeq } = await log.before(undefined, 3);
  expect(messages.map(({ text }) => text)).toEqual(["answer 4", "ask 5", "answer 5"]);
  expect(nextBeforeSeq).toBe(messages[0]?.seq);
  expect((await log.pages(3)).reverse().flat().length).toBe(10);
  for (const limit of [9, 10, 11]) expect((await log.before(undefined, limit)).nextBeforeSeq).toBe(limit === 9 ? 2 : null);
});

test("a message lists the tool calls of its turn in order, with their outcome; interrupted ones are pending", async () => {
  const log = new Log();
  log.add(
    started("t1", "go"),
    call("t1", "a", { title: "Terminal" }),
    { type: "tool_call_update", turnId: "t1", toolCallId: "a", title: "First" },
    { type: "tool_call_update", turnId: "t1", toolCallId: "a", status: "in_progress" },
    { type: "tool_call", turnId: "t1", toolCallId: "a", toolName: "run", input: {} },
    call("t1", "b"),
    { type: "tool_error", turnId: "t1", toolCallId: "b", message: "no" },
    { type: "tool_result", turnId: "t1", toolCallId: "a", output: "x".repeat(500_000) },
    { type: "tool_call", turnId: "t1", toolCallId: "c", toolName: "read", input: {} },
    call("t1", "d"),
    { type: "tool_error", turnId: "t1", toolCallId: "d", message: "The turn ended.", interrupted: true },
    complete("t1", "done"),
    started("t2", "again"),
    call("t2", "a"),
    { type: "turn_stopped", turnId: "t2", partialText: "half" },
  );
  const { messages } = await log.before();
  expect(messages).toMatchObject([
    { role: "user", text: "go" },
    {
      role: "agent",
      text: "done",
      stopReason: "end_turn",
      toolCalls: [
        { toolCallId: "a", toolName: "run", title: "First", status: "completed" },
        { toolCallId: "b", toolName: "run", status: "failed" },
        { toolCallId: "c", toolName: "read", status: "pending" },
        { toolCallId: "d", toolName: "run", status: "pending" },
      ],
    },
    { role: "user", text: "again" },
    { role: "agent", text: "half", stopReason: "stopped", toolCalls: [{ toolCallId: "a", status: "pending" }] },
  ]);
  expect(messages[1]?.toolCalls?.[1]).not.toHaveProperty("title");
  expect(await readHistoryAfter(log.query, 0, 100)).toEqual(messages);
  expect(log.read).toBeLessThan(10_000);
});

test("the separated text has an empty line at each tool call or request, and the text has none", async () => {
  const log = new Log();
  log.add(started("t1", "go"), call("t1", "a"), delta("t1", "I "), delta("t1", "look."), call("t1", "b"), call("t1", "c"));
  log.add(delta("t1", "## Result\n"), call("t1", "d"), delta("t1", "Done."), failed("t1"));
  log.turn("t2", "again", "fine");
  log.add(started("t3", "ask"), delta("t3", "Who?"), { type: "question_requested", turnId: "t3" }, delta("t3", "Hello."));
  log.add(complete("t3", "Who?Hello."));
  const answers = (await log.before()).messages.filter(({ role }) => role === "agent");
  expect(answers.map(({ text }) => text)).toEqual(["I look.## Result\nDone.", "fine", "Who?Hello."]);
  expect(answers.map(({ separatedText }) => separatedText)).toEqual(["I look.\n\n## Result\n\nDone.", undefined, "Who?\n\nHello."]);
});

test("a call of a sub-agent does not separate the text, neither in the log nor in the running turn", async () => {
  const called = (toolCallId: string) => ({ ...call("t1", toolCallId), type: "tool_call" });
  const events = [delta("t1", "I "), call("t1", "b", { parentToolCallId: "a" }), delta("t1", "wa"), called("b"), delta("t1", "it.")];
  events.push(called("c"), delta("t1", "Done."));
  const log = new Log();
  log.add(started("t1", "go"), ...events, failed("t1"));
  expect((await log.before()).messages[1]?.separatedText).toBe("I wait.\n\nDone.");
  expect(textParts((events as TextEvent[]).reduce<TurnText>(trackText, { text: "" }))).toEqual(["I wait.", "Done."]);
});

test("a failed turn has the text of the agent in that turn", async () => {
  const log = new Log();
  log.add(started("t1", "a"), delta("t1", "one "), delta("t1", "two"), failed("t1"));
  log.turn("t2", "b", "fine");
  log.add(started("t3", "c"), delta("t3", "three"), failed("t3"), started("t4", "d"), failed("t4"));
  const texts = (await log.before()).messages.filter(({ role }) => role === "agent").map(({ text, stopReason }) => [text, stopReason]);
  expect(texts).toEqual([
    ["one two", "error"],
    ["fine", "end_turn"],
    ["three", "error"],
    ["", "error"],
  ]);
});

test("a page has as many messages as fit, to the byte", async () => {
  for (const [excess, expected] of [
    [0, 3],
    [1, 2],
  ] as const) {
    const log = new Log();
    const third = Math.floor(LIMITS.listBytes / 3);
    log.add(started("t1", ""), started("t1", "x".repeat(third)), started("t1", "x".repeat(third)), started("t1", "x"));
    const rest = LIMITS.listBytes - sizeOf((await log.before()).messages.slice(1)) + excess;
    const exact = new Log();
    exact.add(started("t1", ""), started("t1", "x".repeat(third)), started("t1", "x".repeat(third)), started("t1", "x".repeat(rest + 1)));
    const { messages, nextBeforeSeq } = await exact.before();
    expect(messages).toHaveLength(expected);
    expect(sizeOf(messages)).toBeLessThanOrEqual(LIMITS.listBytes);
    expect(nextBeforeSeq).toBe(messages[0]?.seq);
  }
});

test("emoji count with their size in UTF-8, and the pages have every message exactly once", async () => {
  const log = new Log();
  for (let count = 0; count < 12; count++) log.turn(`t${count}`, "😀".repeat(100_000), "😀".repeat(100_000));
  const pages = await log.pages(500);
  expect(pages.length).toBeGreaterThan(1);
  for (const page of pages) expect(sizeOf(page)).toBeLessThanOrEqual(LIMITS.listBytes);
  expect(pages.reverse().flatMap((page) => page.map(({ seq }) => seq))).toEqual(Array.from({ length: 24 }, (_, index) => index + 1));
  expect(log.read).toBeLessThan(4 * LIMITS.listBytes);
});

test("a message that exceeds a page is returned alone, with its last tool calls", async () => {
  const log = new Log();
  log.turn("t1", "before", "it");
  log.add(started("t2", "go"));
  for (let count = 0; count < 60; count++) log.add(call("t2", `call-${count}`, { title: "😀".repeat(50_000) }));
  log.add(complete("t2", "x".repeat(500_000)));
  log.turn("t3", "after", "it");
  const pages = await log.pages();
  const [large] = pages.find((page) => page.some(({ turnId, role }) => turnId === "t2" && role === "agent")) ?? [];
  expect(large?.toolCalls?.at(-1)?.toolCallId).toBe("call-59");
  expect(large?.toolCalls?.length).toBeGreaterThan(10);
  expect(large?.toolCalls?.length).toBeLessThan(60);
  for (const page of pages) expect(sizeOf(page)).toBeLessThan(LIMITS.sendBufferBytes);
  expect(
    pages
      .reverse()
      .flat()
      .map(({ turnId }) => turnId),
  ).toEqual(["t1", "t1", "t2", "t2", "t3", "t3"]);
});

test("a very long text of a failed turn keeps both ends, with a note", async () => {
  const log = new Log();
  log.add(started("t1", "go"));
  for (let count = 0; count < 3000; count++) log.add(delta("t1", "x".repeat(4096)));
  log.add(delta("t1", "The end."));
  log.add(failed("t1"));
  log.turn("t2", "more", "answer");
  const { messages, nextBeforeSeq } = await log.before();
  expect(messages).toHaveLength(4);
  expect(nextBeforeSeq).toBeNull();
  const text = messages[1]?.text ?? "";
  expect(text).toMatch(/^x+… \[\d+ characters cut\]\nx+The end\.$/);
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(LIMITS.eventBytes);
  expect(log.read).toBeLessThan(4 * LIMITS.eventBytes);
});

test("of many failed turns, only those on the page are read", async () => {
  const log = new Log();
  for (let turn = 0; turn < 20; turn++) {
    log.add(started(`t${turn}`, "go"));
    for (let count = 0; count < 200; count++) log.add(delta(`t${turn}`, "x".repeat(4096)));
    log.add(failed(`t${turn}`));
  }
  const { messages } = await log.before();
  expect(messages.length).toBeGreaterThan(2);
  expect(messages.length).toBeLessThan(20);
  expect(sizeOf(messages)).toBeLessThanOrEqual(LIMITS.listBytes);
  expect(log.read).toBeLessThan(2 * LIMITS.listBytes);
  expect((await log.pages()).flat()).toHaveLength(40);
});

test("guidance is a message of the user, and a withdrawn turn is none", async () => {
  const log = new Log();
  log.add({ ...started("t0", "never"), withdrawn: true }, { ...stopped("t0"), withdrawn: true }, started("t1", "go"), call("t1", "a"));
  log.add({ type: "steered", turnId: "t1", content: "faster" }, { ...complete("t1", "half"), stopReason: "max_tokens" });
  const toolCalls = [{ toolCallId: "a", toolName: "run", status: "pending" }];
  const messages = [
    { seq: 3, ts: 3, turnId: "t1", role: "user", text: "go" },
    { seq: 5, ts: 5, turnId: "t1", role: "user", text: "faster" },
    { seq: 6, ts: 6, turnId: "t1", role: "agent", text: "half", stopReason: "max_tokens", toolCalls },
  ];
  expect(await log.before()).toStrictEqual({ messages, nextBeforeSeq: null });
  expect((await log.before(undefined, 1)).messages).toEqual(messages.slice(2));
  expect(await readHistoryAfter(log.query, 0, 100)).toEqual(messages);
  expect(await readHistoryAfter(log.query, 3, 1)).toEqual(messages.slice(1, 2));
});

test("a tool call has its last title, and has failed if it has an error beside a result", async () => {
  const log = new Log();
  const about = (type: string, fields: object = {}) => ({ type, turnId: "t1", toolCallId: "a", ...fields });
  log.add(started("t1", "go"), call("t1", "a", { title: "Z" }), about("tool_call_update", { title: "A" }));
  log.add(about("tool_result"), about("tool_error"), complete("t1", ""));
  expect((await log.before()).messages[1]?.toolCalls).toEqual([{ toolCallId: "a", toolName: "run", title: "A", status: "failed" }]);
});

/** Turns with each kind of end at 2-4, 6-8 and 9-10, one that was rewound at 11-13, and a running one from 14. */
function logOfTurns(): Log {
  const log = new Log();
  log.add({ type: "session_state" }, started("t1", "first"), delta("t1", "a"), complete("t1", "a"), { type: "session_state" });
  log.add(started("t2", "second"), { type: "steered", turnId: "t2", content: "faster" }, stopped("t2"), started("t3", ""), failed("t3"));
  log.add(started("t4", ""), stopped("t4"), { type: "session_rewound", afterSeq: 10 }, started("t5", ""), delta("t5", "b"));
  return log;
}

test("a turn runs from its start until before its end, unless it was rewound", async () => {
  const { query } = logOfTurns();
  const starts = await Promise.all(Array.from({ length: 15 }, (_, index) => readTurnStartAt(query, index + 1)));
  expect(starts).toEqual([null, 2, 2, null, null, 6, 6, null, 9, null, null, null, null, 14, 14]);
  expect(await readRewound(query)).toEqual([{ afterSeq: 10, untilSeq: 13 }]);
  expect([await readFirstPrompt(query), await readFirstPrompt(new Log().query)]).toEqual(["first", ""]);
});

test("the end of a turn is found by its ID, also after a rewind", async () => {
  const log = logOfTurns();
  for (const turnId of ["t1", "t4"]) log.setState(turnId, "ended");
  log.setState("t5", "running");
  const ends = await Promise.all(["t1", "t2", "t3", "t4", "t5", "t6"].map((turnId) => readTurnEnd(log.query, turnId)));
  expect(ends.map((end) => end?.seq ?? end)).toEqual([4, 8, 10, 12, null, null]);
  expect([await readTurnId(log.query, "client-t4"), await readTurnId(log.query, "t4")]).toEqual(["t4", undefined]);
});

test("the duration of a turn counts from its own start, and is never negative", async () => {
  const { query } = logOfTurns();
  const duration = (seq: number, ts: number) => readTurnDuration(query, { seq, ts } as TurnEnd);
  expect([await duration(8, 106), await duration(10, 109), await duration(8, 1)]).toEqual([100, 100, 0]);
});
