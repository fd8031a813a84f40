import { appendFile, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { TransferClient } from "../../../features/import-export/testing/transfer-client.ts";
import { cachedForm } from "../testing/message-rules.ts";
import { callStep, modelSession } from "../testing/model-session.ts";

type Session = Awaited<ReturnType<typeof modelSession>>;

const NEVER = new Promise<never>(() => undefined);
const look = (id: string) => [{ thought: `Think ${id}` }, callStep(id, "list_files", {})];
const layoutOf = ({ gateway }: Session) => new Layout(gateway.dataDir);

/** Checks that a request begins with an earlier one. */
function expectPrefix(earlier: { messages: unknown[] }, later: { messages: unknown[] }): void {
  expect(cachedForm({ ...later, messages: later.messages.slice(0, earlier.messages.length) })).toBe(cachedForm(earlier));
}

async function fork({ gateway, client, sessionId }: Session, body: object = {}): Promise<string> {
  const { id } = (await (await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body })).json()) as { id: string };
  await client.join(id);
  return id;
}

test("signed messages return unchanged after a restart, a rewind and a fork, and another model receives none of them", async () => {
  const session = await modelSession("anthropic");
  const { sessionId } = session;
  session.answers.push(
    [
      { thought: "", isRedacted: true },
      { text: "\n" },
      { text: "First" },
      ...look("toolu_1"),
      callStep("toolu_2", "read_file", { path: "x" }),
    ],
    [{ thought: "Think last" }, { text: "Empty." }],
  );
  const first = await session.turn("one");
  const types = ["redacted_thinking", "text", "thinking", "tool_use", "tool_use"];
  expect(first.messages[1].content.map(({ type }: { type: string }) => type)).toEqual(types);
  const events = session.client.eventsOf(sessionId);
  expect(JSON.stringify(events)).not.toContain(first.messages[1].content[1].signature);
  const second = await session.turn("two");
  expectPrefix(first, second);
  expect(cachedForm(second)).toMatch(/toolu_1.*toolu_2.*Think last/);

  await session.restart();
  const { turnId } = await session.client.runTurn(sessionId, "rewound");
  expectPrefix(second, session.requests.at(-1)?.body);
  await session.client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  const third = await session.turn("three");
  expectPrefix(second, third);
  expect(cachedForm(third)).not.toContain("rewound");
  expectPrefix(third, await session.turn("four", await fork(session)));

  const seq = events.find(({ type }) => type === "tool_result")?.seq;
  const within = cachedForm((await session.turn("five", await fork(session, { seq }))).messages);
  expect(within).toMatch(/Think toolu_1.*folder is empty.*"tool_use_id":"toolu_2".*five/);
  expect(within).not.toMatch(/has no file|Empty\./);

  await session.restart({ model: "other" });
  const foreign = cachedForm((await session.turn("six")).messages);
  expect(foreign).toMatch(/one.*list_files.*Empty\..*six/);
  expect(foreign).not.toMatch(/thinking|toolu_/);

  await session.client.request({ type: "delete_session", sessionId }, "session_deleted");
  await expect(readdir(layoutOf(session).transcripts(sessionId))).rejects.toMatchObject({ code: "ENOENT" });
});

test("turns that are steered, or stopped while the model thinks or a tool waits, keep their complete answers", async () => {
  const session = await modelSession("anthropic");
  const { client, sessionId, answers, requests } = session;
  const stop = async (turnId = "") => {
    await client.request({ type: "stop_turn", sessionId }, "ack");
    await client.turnEnd(turnId);
  };
  const steered = Promise.withResolvers<void>();
  answers.push(
    [{ text: "Wait" }, { until: steered.promise }, ...look("a")],
    [{ thought: "Unfinished" }, { text: "Half" }, { until: NEVER }],
  );
  const first = await client.request({ type: "run_turn", sessionId, text: "one" }, "ack");
  await client.next("text_delta");
  await client.request({ type: "steer", sessionId, content: "Guidance" }, "ack");
  steered.resolve();
  await client.next("text_delta", ({ text }) => text.includes("Half"));
  await stop(first.turnId);

  answers.push([{ thought: "Think b" }, callStep("b", "run_command", { command: "ls" }), callStep("c", "list_files", {})]);
  const second = await client.request({ type: "run_turn", sessionId, text: "two" }, "ack");
  await client.next("permission_requested");
  await stop(second.turnId);

  const last = await session.turn("three");
  expectPrefix(requests[1]?.body, last);
  expect(cachedForm(last.messages).match(/Think \w|Guidance|Unfinished|Half|"tool_use_id":"\w"/g)).toEqual([
    "Think a",
    '"tool_use_id":"a"',
    "Guidance",
    "Half",
    "Think b",
    '"tool_use_id":"b"',
    '"tool_use_id":"c"',
  ]);
});

test("a compacted task keeps valid signatures, and later turns continue from its last request", async () => {
  const session = await modelSession("anthropic", { contextTokens: 6_000 });
  await session.turn("Hello ".repeat(1_200));
  await writeFile(join(layoutOf(session).workspace(session.sessionId), "log"), "A line of the log\n".repeat(150));
  session.answers.push(
    ...Array.from({ length: 9 }, (_, n) => [{ thought: `Think ${n}` }, callStep(`r${n}`, "read_file", { path: "log" })]),
  );
  session.answers.push(look("last"));
  const last = await session.turn("Read");
  expect(cachedForm(last.messages)).toMatch(/A summary\..*Think last/);
  await session.restart();
  expectPrefix(last, await session.turn("Thanks"));
});

test("without transcripts, as after an upgrade or an import, the conversation comes from the log", async () => {
  const session = await modelSession("openai", { model: "deepseek-v4-pro" });
  const layout = layoutOf(session);
  session.answers.push(look("a"));
  await session.turn("one");
  expect((await session.turn("two")).messages[2]).toMatchObject({ reasoning_content: "Think a", tool_calls: [{ id: "a" }] });
  await rm(layout.transcripts(session.sessionId), { recursive: true });
  await session.restart();
  session.answers.push(look("b"));
  const converted = await session.turn("three");
  expect(cachedForm(converted.messages)).toMatch(/one.*list_files.*two.*three.*Think b/);

  // A crash can cut the last line.
  const { turnId = "" } = await session.client.runTurn(session.sessionId, "four");
  await appendFile(layout.transcript(session.sessionId, turnId), '{"type":"ans');
  await session.restart();
  const last = await session.turn("five");
  expectPrefix(converted, last);
  expect(last.messages).toHaveLength(converted.messages.length + 4);

  const transfers = new TransferClient(session.gateway);
  await transfers.import((await transfers.export({ what: "sessions" })).archive, { copyExisting: true });
  const { id } = (await transfers.sessions()).find(({ id }) => id !== session.sessionId) ?? expect.fail("There is no copy.");
  await session.client.join(id);
  expect(cachedForm((await session.turn("six", id)).messages)).toMatch(/one.*list_files.*five.*six/);
});

test("a damaged transcript, of the last turn or an earlier one, loses nothing that the log has", async () => {
  const session = await modelSession("anthropic");
  session.answers.push(look("a"), [{ text: "Empty." }]);
  const first = await session.client.runTurn(session.sessionId, "one");
  session.answers.push(look("b"), [{ text: "Still empty." }]);
  const second = await session.client.runTurn(session.sessionId, "two");
  const damages: ((text: string) => string)[] = [
    () => "",
    (text) => "\0".repeat(text.length),
    (text) => text.slice(0, text.indexOf('"results"')),
    (text) => text.replace('"role":"assistant"', '"role":"assistent"'),
    (text) => text.replace('"output":', '"outpvt":'),
  ];
  for (const { turnId = "" } of [first, second]) {
    for (const damage of damages) {
      const copy = await fork(session);
      const file = layoutOf(session).transcript(copy, turnId);
      await writeFile(file, damage(await readFile(file, "utf8")));
      const { messages } = await session.turn("three", copy);
      expect(cachedForm(messages), String(damage)).toMatch(/one.*list_files.*Empty\..*two.*list_files.*Still empty\..*three/);
      expect(messages, String(damage)).toHaveLength(9);
    }
  }
});

test("the AGENTS.md of a folder arrives once, with the first result from there", async () => {
  const session = await modelSession("anthropic");
  const first = await session.turn("Hello");
  const folder = join(layoutOf(session).workspace(session.sessionId), "app");
  await mkdir(join(folder, "src"), { recursive: true });
  await writeFile(join(folder, "AGENTS.md"), "Use tabs.");
  session.answers.push([callStep("a", "list_files", { path: "app/src" }), callStep("b", "list_files", { path: "app" })]);
  await session.turn("Look");
  session.answers.push([callStep("c", "read_file", { path: "app/src/missing" })]);
  const last = await session.turn("Again");
  expectPrefix(first, last);
  expect(cachedForm(last).match(/"tool_use_id":"\w"|Use tabs/g)).toEqual([
    '"tool_use_id":"a"',
    "Use tabs",
    '"tool_use_id":"b"',
    '"tool_use_id":"c"',
  ]);
});
