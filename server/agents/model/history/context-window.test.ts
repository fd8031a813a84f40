import type { ModelMessage } from "ai";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { testContext } from "../../acp/testing/start-test-agent.ts";
import { AgentState } from "../agent-state.ts";
import { ContextWindow, conversationText, conversationUnits, splitConversation } from "./context-window.ts";

const CONTEXT = 4_000;
/** Length that fills the context. */
const FULL = CONTEXT / 0.3;

const user = (text: string): ModelMessage => ({ role: "user", content: [{ type: "text", text }] });
const said = (text: string): ModelMessage => ({ role: "assistant", content: [{ type: "text", text }] });
const step = (id: string, result: string): ModelMessage[] => [
  { role: "assistant", content: [{ type: "tool-call", toolCallId: id, toolName: "read_file", input: { path: id } }] },
  { role: "tool", content: [{ type: "tool-result", toolCallId: id, toolName: "read_file", output: { type: "text", value: result } }] },
];

/** A context whose model summarizes everything as `S`. Messages of users begin turns at 10, 20, 30 … */
async function windowOf(messages: readonly ModelMessage[], answer: () => Promise<string> = async () => "S") {
  const { context, notes } = await testContext();
  const state = await AgentState.load(context);
  const asked: string[] = [];
  const notices: string[] = [];
  const turns = new Map(messages.filter(({ role }) => role === "user").map((message, index) => [message, (index + 1) * 10]));
  const ask = async (prompt: string) => {
    asked.push(prompt);
    return answer();
  };
  const window = new ContextWindow(
    { messages, turns },
    { contextTokens: CONTEXT, fixedUnits: 0, state, ask, compacted: (_, { title }) => notices.push(title), warn: context.warn },
  );
  const compact = (isTooLong = false) => window.fit(messages, new AbortController().signal, isTooLong);
  return { window, state, asked, notes, notices, compact };
}

test("messages stay as they are up to 70 % of the context", async () => {
  const fitting = [user("x".repeat(Math.floor(FULL * 0.7) - 10)), said("short"), user("z")];
  expect(await (await windowOf(fitting)).compact()).toBe(fitting);
  const { window, compact } = await windowOf(fitting);
  // The endpoint counts more tokens than expected.
  window.sent(fitting, CONTEXT * 0.71);
  expect(await compact()).not.toEqual(fitting);
});

test("first, old results of tools are shortened, but not those of the latest answers", async () => {
  const old = "x".repeat(FULL * 0.6);
  const messages = [user("Go"), ...step("a", old), ...step("b", "b"), ...step("c", "c"), ...step("d", "y".repeat(FULL * 0.2))];
  const { asked, notices, compact } = await windowOf(messages);
  const compacted = await compact();
  expect(notices).toEqual(["Old results of tools were shortened."]);
  expect(asked).toEqual([]);
  expect(compacted).toHaveLength(messages.length);
  expect(JSON.stringify(compacted[2])).toContain("shortened. Call the tool again");
  expect(compacted.slice(3)).toEqual(messages.slice(3));
});

test("then older messages are summarized, once, and later turns begin after them", async () => {
  const messages = ["one", "two", "three"].flatMap((text) => [user(`${text} ${"x".repeat(FULL * 0.25)}`), said(`done ${text}`)]);
  const prompt = user("And now?");
  const { state, asked, compact } = await windowOf([...messages, prompt]);
  expect(await compact()).toEqual([{ role: "user", content: "Summary of the conversation so far:\nS" }, said("done three"), prompt]);
  expect(asked).toHaveLength(1);
  expect(asked[0]).toContain("user: one xxx");
  // The third turn was kept in part, so that the next turn reads it whole.
  expect(state.fields.summary).toEqual({ text: "Summary of the conversation so far:\nS", seq: 29 });
});

test("the task of a long turn stays word for word", async () => {
  const prompt = user("Rename foo to bar everywhere.");
  const { compact } = await windowOf([
    prompt,
    ...Array.from({ length: 5 }, (_, index) => step(`${index}`, "x".repeat(FULL * 0.18))).flat(),
  ]);
  const compacted = await compact();
  expect(compacted.slice(0, 2)).toEqual([{ role: "user", content: "Summary of the conversation so far:\nS" }, prompt]);
  expect(conversationUnits(compacted)).toBeLessThan(FULL * 0.4);
});

test("a context that is smaller than configured is compacted when the endpoint says so", async () => {
  const messages = [user("a".repeat(2_000)), said("b".repeat(2_000)), user("c")];
  const { compact } = await windowOf(messages);
  expect(await compact()).toBe(messages);
  expect(conversationUnits(await compact(true))).toBeLessThan(1_000);
});

test("without a summary, the start of the conversation is left out", async () => {
  const { notes, notices, compact } = await windowOf([user("x".repeat(FULL)), said("y"), user("z")], async () => {
    throw new Error("down");
  });
  expect(await compact()).toEqual([{ role: "user", content: expect.stringContaining("was left out") }, said("y"), user("z")]);
  expect(notes).toHaveLength(1);
  expect(notices).toEqual([expect.stringContaining("wrote no summary")]);
});

test("any split leaves each result with its call", async () => {
  const part = fc.oneof(
    fc.string().map((text) => [user(text)]),
    fc.string().map((text) => [said(text)]),
    fc.tuple(fc.uuid(), fc.string()).map(([id, result]) => step(id, result)),
  );
  await fc.assert(
    fc.property(fc.array(part), fc.nat(500), (parts, units) => {
      const messages = parts.flat();
      const { older, latest } = splitConversation(messages, units);
      expect([...older, ...latest]).toEqual(messages);
      expect(conversationUnits(latest)).toBeLessThanOrEqual(units);
      expect(latest[0]?.role).not.toBe("tool");
      expect(conversationText(messages, units).length).toBeLessThanOrEqual(units + 10);
    }),
  );
});
