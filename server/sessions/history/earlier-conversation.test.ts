import { expect, test } from "vitest";
import { EarlierConversation } from "./earlier-conversation.ts";
import { call, complete, delta, failed, Log, SESSION_ID, started, stopped } from "./testing/test-log.ts";

const ALL = Number.MAX_SAFE_INTEGER;
const conversationOf = (log: Log) => new EarlierConversation(log.storage(), SESSION_ID);
const step = (type: string, toolCallId: string, fields: object = {}, turnId = "t1") => ({ type, turnId, toolCallId, ...fields });

/** Size of the events from one on, as they count against a limit. */
async function bytesFrom(log: Log, seq: number): Promise<number> {
  const rows = await log.query<{ type: string; json: string }>("SELECT type, json FROM events WHERE seq >= ?", [seq]);
  const texts = rows.map(({ type, json }) => (type === "text_delta" ? (JSON.parse(json) as { text: string }).text : json));
  return Buffer.byteLength(texts.join(""));
}

test("the conversation has the turns that have ended, without withdrawn and rewound ones, and with their texts joined", async () => {
  const log = new Log();
  log.add(started("t1", "go"), delta("t1", "b"), call("t1", "a"), delta("t1", "a"), step("tool_call", "a"), step("tool_result", "a"));
  log.add(delta("t1", "c"), { type: "steered", turnId: "t1", content: "faster" }, step("tool_error", "b"), complete("t1", "bac"));
  log.add({ ...started("t2", "never"), withdrawn: true }, { ...stopped("t2"), withdrawn: true });
  log.add(started("t3", "undone"), complete("t3", ""), { type: "session_rewound", afterSeq: 12 });
  log.add(started("t4", "stop"), stopped("t4"), started("t5", "fail"), failed("t5"), started("t6", "running"), delta("t6", "d"));
  const later = [16, 17, 18, 19].map((seq) => ({ seq }));
  expect(await conversationOf(log).events(0, ALL)).toMatchObject([
    { seq: 1, type: "turn_started", text: "go" },
    { seq: 2, type: "text_delta", text: "ba" },
    { seq: 5, type: "tool_call" },
    { seq: 6, type: "tool_result" },
    { seq: 7, type: "text_delta", text: "c" },
    { seq: 8, type: "steered" },
    { seq: 9, type: "tool_error" },
    { seq: 10, type: "turn_complete" },
    ...later,
  ]);
  expect(await conversationOf(log).events(15, ALL)).toMatchObject(later);
  expect(await conversationOf(log).events(16, ALL)).toMatchObject(later.slice(2));
  expect(await conversationOf(log).count()).toBe(7);
  expect((await conversationOf(log).newest(ALL)).map(({ seq }) => seq)).toEqual([19, 18, 17, 16, 10, 8, 1]);
});

test("of a long conversation, the latest events and messages are read that fit, without a gap", async () => {
  const log = new Log();
  for (let turn = 0; turn < 60; turn++) log.add(started(`t${turn}`, "é".repeat(300)), delta(`t${turn}`, "é"), complete(`t${turn}`, "é"));
  const seqs = async (maxBytes: number) => (await conversationOf(log).events(0, maxBytes)).map(({ seq }) => seq);
  const from = (first: number) => Array.from({ length: 181 - first }, (_, index) => first + index);
  expect(await seqs(ALL)).toEqual(from(1));
  for (const first of [175, 31, 10]) {
    const bytes = await bytesFrom(log, first);
    expect([await seqs(bytes), await seqs(bytes - 1)]).toEqual([from(first), from(first + 1)]);
  }
  // A page has 100 messages.
  const lengths = [50 * 602 - 1, 50 * 602].map(async (maxBytes) => (await conversationOf(log).newest(maxBytes)).length);
  expect(await Promise.all(lengths)).toEqual([100, 120]);
});

test("the six newest messages have the output of their own tool calls, and texts are separated", async () => {
  const log = new Log();
  for (const turnId of ["t1", "t2", "t3", "t4"]) {
    log.add(started(turnId, "go"), delta(turnId, "One."), call(turnId, "a"), step("tool_result", "a", { output: turnId }, turnId));
    log.add(delta(turnId, "Two."), complete(turnId, "One.Two."));
  }
  const messages = await conversationOf(log).newest(ALL);
  expect(messages[0]?.text).toBe("One.\n\nTwo.");
  const outputs = messages.map((message) => message.outputs?.map(({ text }) => text).join() ?? "-");
  expect(outputs).toEqual(["t4", "-", "t3", "-", "t2", "-", "-", "-"]);
});

test("the output of a tool call is the end of its terminal, error, content or result, for the last ten calls", async () => {
  const log = new Log();
  const ids = ["6", "5", "4", "3", "2", "1", "0"];
  log.add(started("t1", "go"), call("t1", "6"), ...ids.map((id) => step("tool_result", id, { output: id })));
  log.add(step("terminal.stream", "t", { data: "b".repeat(900) }), step("terminal.stream", "t", { data: "a".repeat(900) }));
  log.add(step("tool_result", "t", { output: "zero" }), step("tool_error", "e", { message: "No." }));
  log.add(
    step("tool_result", "c", { content: [{ text: "content" }], output: "raw" }),
    step("tool_result", "l", { output: `a${"b".repeat(1000)}` }),
  );
  log.add(step("tool_result", "empty", { output: "" }), { type: "terminal.stream", turnId: "t1", data: "alone" }, complete("t1", ""));
  expect((await conversationOf(log).newest(ALL))[0]?.outputs).toEqual([
    ...ids.slice(1).map((id) => ({ toolCallId: id, text: id })),
    { toolCallId: "t", text: "b".repeat(100) + "a".repeat(900) },
    { toolCallId: "e", text: "No." },
    { toolCallId: "c", text: "content" },
    { toolCallId: "l", text: "b".repeat(1000) },
  ]);
});

test.each(["context.restored", "session_rewound"])("the cost adds the last report of each turn since the last %s", async (type) => {
  const log = new Log();
  const used = (turnId: string, amount: string) => ({ type: "usage.updated", turnId, cost: { amount, currency: "USD" } });
  const cost = () => conversationOf(log).cost();
  expect(await cost()).toBeNull();
  log.add(used("t1", "1"), used("t1", "2"), { type: "usage.updated", turnId: "t1" }, used("t2", "10"));
  expect(await cost()).toEqual({ amount: "12", currency: "USD" });
  log.add({ type, afterSeq: 0 }, used("t3", "100"), { type, afterSeq: 0 }, used("t4", "5"));
  expect(await cost()).toEqual({ amount: "5", currency: "USD" });
});
