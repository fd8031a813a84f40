import { PassThrough } from "node:stream";
import type { AnyMessage } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { isSlowRequest } from "../requests/client-connection.ts";
import { AgentLog } from "./agent-log.ts";
import { AgentStream, type SentRequest } from "./agent-stream.ts";

const MIB = 1024 * 1024;

/** Creates a stream whose two ends, the agent and the SDK, are controlled by the test. */
function connect(
  options: {
    ready?: () => Promise<void>;
    onUpdate?: (params: unknown) => void;
    onResult?: (request: SentRequest, result: unknown) => void;
    isHosted?: () => boolean;
  } = {},
) {
  const stdin = new PassThrough();
  const stdout = new PassThrough();
  const noted: string[] = [];
  const { stream, finished } = new AgentStream({
    stdin,
    stdout,
    onUpdate: (params) => {
      options.onUpdate?.(params);
      return undefined;
    },
    onResult: options.onResult ?? (() => undefined),
    isSlow: (method) => isSlowRequest(method, options.isHosted?.() ?? false),
    ready: options.ready ?? (async () => undefined),
    clean: (text) => text.replaceAll("hunter2", "[redacted]"),
    log: new AgentLog((_, detail) => noted.push(String(detail?.["text"]))),
  });
  const reader = stream.readable.getReader();
  const writer = stream.writable.getWriter();
  return {
    stdin,
    finished,
    noted,
    /** Writes lines as the agent. */
    say: (...messages: object[]) => stdout.write(messages.map((message) => `${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`).join("")),
    end: () => stdout.end(),
    /** Returns the next message for the SDK; undefined at the end. */
    next: async () => (await reader.read()).value as { id?: unknown; method?: string } | undefined,
    /** Responds as the SDK. */
    answer: (id: string | number, result: unknown = {}) => writer.write({ jsonrpc: "2.0", id, result }),
    ask: (id: string | number) => writer.write({ jsonrpc: "2.0", id, method: "session/prompt" } as AnyMessage),
  };
}

/** Whether a promise settles before all pending callbacks have run. */
async function settles(promise: Promise<unknown>): Promise<boolean> {
  const quiet = Symbol();
  let rest: Promise<symbol> = Promise.resolve(quiet);
  for (let tick = 0; tick < 20; tick++) rest = rest.then(() => new Promise((resolve) => setImmediate(resolve, quiet)));
  return (await Promise.race([promise, rest])) !== quiet;
}

test("updates are handed on where they stand: after the requests before them were answered, before what follows", async () => {
  const seen: unknown[] = [];
  const { say, next, answer } = connect({ onUpdate: (params) => seen.push(params) });
  say(
    { method: "session/update", params: 1 },
    { id: 7, method: "fs/write_text_file", params: {} },
    { method: "session/update", params: 2 },
    { id: 8, method: "fs/read_text_file", params: {} },
  );
  expect(await next()).toMatchObject({ id: 7 });
  expect(seen).toEqual([1]);
  const following = next();
  expect(await settles(following)).toBe(false);
  expect(seen).toEqual([1]);
  await answer(7);
  expect(await following).toMatchObject({ id: 8 });
  expect(seen).toEqual([1, 2]);
});

test.each(["session/request_permission", "elicitation/create", "terminal/wait_for_exit"])(
  "what follows %s is heard before that is answered",
  async (method) => {
    const { say, next } = connect();
    say({ id: 1, method }, { id: 2, method: "terminal/output" });
    expect(await next()).toMatchObject({ id: 1 });
    expect(await next()).toMatchObject({ id: 2 });
  },
);

test("an answer reaches the SDK once, and only to what was asked", async () => {
  const { say, next, ask, noted } = connect();
  await ask("a");
  say({ id: "b", result: 1 }, { id: "a", result: 1 }, { id: "a", result: 2 }, { id: 1, method: "fs/read_text_file" });
  expect(await next()).toMatchObject({ id: "a", result: 1 });
  expect(await next()).toMatchObject({ id: 1 });
  expect(noted).toEqual(['{"jsonrpc":"2.0","id":"b","result":1}', '{"jsonrpc":"2.0","id":"a","result":2}']);
});

test("of notifications the SDK hears only that a request is cancelled", async () => {
  const { say, next } = connect();
  say({ method: "_vendor/thing" }, { method: "elicitation/complete" }, { method: "$/cancel_request", params: { requestId: 1 } });
  expect(await next()).toMatchObject({ method: "$/cancel_request" });
});

test("an agent that uses the id of an open request again is done with", async () => {
  const { say, finished } = connect();
  say({ id: 1, method: "terminal/wait_for_exit" }, { id: 1, method: "terminal/wait_for_exit" });
  expect((await finished)?.failure.code).toBe("AGENT_FAILED");
});

test("an id can be used again once it is answered", async () => {
  const { say, next, answer, end, finished } = connect();
  for (let round = 0; round < 3; round++) {
    say({ id: 1, method: "fs/read_text_file" });
    await next();
    await answer(1);
  }
  end();
  expect(await finished).toBeNull();
});

test("an agent that does not read what it is sent is not read either, until it does", async () => {
  const { say, next, answer, stdin } = connect();
  let requests = 0;
  let following = next();
  say({ id: 0, method: "fs/read_text_file" });
  while (requests < 64 && (await settles(following))) {
    await answer(requests++, "x".repeat(MIB));
    say({ id: requests, method: "fs/read_text_file" });
    following = next();
  }
  expect(requests).toBeGreaterThan(15);
  expect(requests).toBeLessThan(20);
  stdin.resume();
  expect(await following).toMatchObject({ id: requests });
});

test("nothing more is read while the gateway is not ready", async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  const { say, next } = connect({ ready: () => promise });
  say({ id: 1, method: "terminal/wait_for_exit" });
  await next();
  say({ id: 2, method: "terminal/wait_for_exit" });
  const following = next();
  expect(await settles(following)).toBe(false);
  resolve();
  expect(await following).toMatchObject({ id: 2 });
});

test("the last line counts although nothing ends it", async () => {
  const { say, end, next, finished, stdin } = connect();
  say({ id: 1, method: "terminal/wait_for_exit" });
  end();
  expect(await next()).toMatchObject({ id: 1 });
  expect(await finished).toBeNull();
  expect(await next()).toBeUndefined();
  expect(stdin.destroyed).toBe(false);
});

test("an update that cannot be handled ends the agent, not the gateway", async () => {
  const { say, finished, noted } = connect({
    onUpdate: () => {
      throw new Error("a mistake");
    },
  });
  say({ method: "session/update" });
  expect((await finished)?.failure).toEqual({ code: "INTERNAL", message: "Internal error of the gateway." });
  expect(noted).toEqual(["Error: a mistake"]);
});

test("a result is told before what came after it in the same breath, and with the request that it answers", async () => {
  const told: unknown[] = [];
  const { say, ask } = connect({
    onResult: ({ method }, result) => told.push([method, result]),
    onUpdate: (params) => told.push(params),
  });
  await ask(7);
  say({ method: "session/update", params: 1 }, { id: 7, result: { ok: true } }, { method: "session/update", params: 2 });
  await expect.poll(() => told).toHaveLength(3);
  expect(told).toEqual([1, ["session/prompt", { ok: true }], 2]);
});

test("an error is no result, and neither is an answer to nothing or a second one", async () => {
  const told: unknown[] = [];
  const { say, ask, noted } = connect({ onResult: (_, result) => told.push(result) });
  await ask(7);
  say({ id: 7, error: { code: -32603, message: "no" } }, { id: 7, result: "late" }, { id: 8, result: "stray" });
  await expect.poll(() => noted).toHaveLength(2);
  expect(told).toEqual([]);
});

test.each(["fs/read_text_file", "terminal/output"])(
  "%s holds the agent back only while the gateway answers it by itself",
  async (method) => {
    for (const isHosted of [false, true]) {
      const updates: unknown[] = [];
      const { say, next, answer } = connect({ isHosted: () => isHosted, onUpdate: (params) => updates.push(params) });
      say({ id: 1, method }, { method: "session/update", params: "behind it" });
      expect(await next()).toMatchObject({ id: 1 });
      for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate);
      expect(updates).toHaveLength(isHosted ? 1 : 0);
      await answer(1);
      await expect.poll(() => updates).toHaveLength(1);
    }
  },
);

test("a message is one line, whatever its reader takes for the end of one", async () => {
  const { stdin, answer } = connect();
  const text = "a\u0085b\u2028c\u2029d\re\nf🙂";
  await answer(1, { text });
  const line = String(stdin.read());
  expect(line.split(/[\n\r\u0085\u2028\u2029]/)).toHaveLength(2);
  expect(JSON.parse(line)).toMatchObject({ result: { text } });
});

test("an agent's error is told without secrets, wherever they stand in it", async () => {
  const { ask, say, next } = connect();
  await ask(1);
  say({ id: 1, error: { code: -32603, message: "hunter2 is wrong", data: { causes: ["no hunter2"] } } });
  expect(await next()).toMatchObject({ error: { message: "[redacted] is wrong", data: { causes: ["no [redacted]"] } } });
});

test("a message with too many values fails the agent with the limit", async () => {
  const { say, finished } = connect();
  say({ method: "session/update", params: Array(LIMITS.bulkJsonValues).fill(0) });
  expect((await finished)?.message).toContain(`${LIMITS.bulkJsonValues} values`);
});

/** Returns the tool call that arrives for one whose line exceeds the limit. */
async function oversizedCall(fields: object) {
  const updates: { update: Record<string, unknown> }[] = [];
  const agent = connect({ onUpdate: (params) => updates.push(params as (typeof updates)[number]) });
  agent.say({ method: "session/update", params: { update: { sessionUpdate: "tool_call_update", ...fields, status: "completed" } } });
  agent.say({ method: "session/update", params: { update: {} } });
  agent.end();
  expect(await agent.finished).toBeNull();
  expect(updates).toMatchObject([{ update: { status: "completed" } }, { update: {} }]);
  return updates[0]?.update;
}

test("a tool's output of 20 MB keeps both ends of its texts and lists", async () => {
  const line = 'ok "é👋" \\ \u0001\n';
  const items = Array.from({ length: 300_000 }, (_, index) => ({ index }));
  const call = await oversizedCall({ rawOutput: { text: `first\n${line.repeat(MIB)}last`, items } });
  const { rawOutput } = call as { rawOutput: { text: string; items: object[] } };
  const [head = "", tail = ""] = rawOutput.text.split(/… \[\d+ bytes cut\]\n/);
  expect(head).toBe(`first\n${line.repeat(1000)}`.slice(0, Math.max(head.length, 1000)));
  expect(tail).toBe(`${line.repeat(2000)}last`.slice(-Math.max(tail.length, 1000)));
  expect(JSON.stringify(rawOutput.items)).toMatch(/^\[{"index":0},.+items cut.+{"index":299999}\]$/);
});

test("an oversized tool call keeps a diff whole if it can, and says what it cannot show", async () => {
  const diff = (size: number) => ({ type: "diff", path: "a", oldText: "a".repeat(size), newText: "a".repeat(size + 1) });
  const image = { type: "content", content: { type: "image", mimeType: "image/png", data: "A".repeat(MIB) } };
  const { content } = (await oversizedCall({ content: [diff(9 * MIB), image] })) as { content: [{ newText: string }, object] };
  expect(content[0].newText.length).toBe(9 * MIB + 1);
  expect(content[1]).toMatchObject({ content: { type: "text", text: "[media left out: too large]" } });
  expect(await oversizedCall({ content: [diff(17 * MIB)] })).toMatchObject({
    content: [{ oldText: "[… the old text is too large to show …]\n", newText: "[… the new text is too large to show …]\n" }],
  });
});

test("a file to write is never shortened", async () => {
  const agent = connect();
  agent.say({ id: 1, method: "fs/write_text_file", params: { path: "a", content: "x".repeat(LIMITS.agentLineBytes) } });
  expect((await agent.finished)?.message).toContain("exceeds the maximum size");
  expect(await agent.next()).toBeUndefined();
});
