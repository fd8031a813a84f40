import { gzipSync, zstdCompressSync } from "node:zlib";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../../../generated/gateway/scalars.ts";
import { Tally } from "../../tally.ts";
import {
  assistant,
  claudeLog,
  codexLog,
  event,
  FOLDER,
  item,
  jsonLines,
  LOGIN_FIX,
  message,
  toolResult,
  toolUse,
  user,
} from "../../testing/agent-logs.ts";
import { type Message, OMITTED, type Part } from "../conversations/conversation.ts";
import { type AgentLog, callsOf, relativePath } from "./agent-log.ts";
import { handover, titleOfRequest } from "./handover.ts";
import { LogFolder } from "./log-folder.ts";

async function read(...files: readonly (string | Buffer)[]) {
  const tally = new Tally();
  const folder = new LogFolder({ limits: { ...LIMITS, archiveJsonBytes: 100_000 }, tally, onBytes: () => undefined });
  for (const [at, file] of files.entries()) await folder.add({ name: `${at}.jsonl`, size: file.length, read: () => [Buffer.from(file)] });
  const logs: AgentLog[] = [];
  for (const file of folder.sessions()) logs.push(await folder.read(file, tally.omit.bind(tally)));
  const texts = logs.map(({ messages }) => messages.map(messageText).join(" | "));
  return { logs, texts, messages: logs[0]?.messages ?? [], ...tally.findings };
}

function messageText({ side, parts, isStopped }: Message): string {
  return isStopped ? "stopped" : `${side === "user" ? "> " : ""}${parts.map(partText).join()}`;
}

function partText(part: Part): string {
  if (part.type === "file") return `${part.mimeType}:${part.bytes}`;
  if (part.type !== "tool") return part.text;
  const { name, title = name, steps, result } = part;
  return `${title}${steps ? `[${steps.map(partText).join()}]` : ""}${result?.isError ? "!" : "="}${result?.text}`;
}

const LS = [toolUse("s", "Bash", { command: "ls" }), toolResult("s", "a")];

test("parallel calls stay although they branch, and a rewound turn is counted", async () => {
  const { texts, omitted } = await read(
    claudeLog([
      user("Go"),
      toolUse("a", "Bash", { command: "a" }),
      toolUse("b", "Bash", { command: "b" }),
      toolResult("b", "B"),
      toolResult("a", "A", { parentUuid: "u1" }),
      user("Wrong"),
      assistant("Rewound"),
      user("Right", { parentUuid: "u4" }),
    ]),
  );
  expect(texts).toEqual(["> Go | a=A | b=B | > Right"]);
  expect(omitted).toEqual([{ reason: OMITTED.branches, count: 2 }]);
});

test("a second root is a rewind to the start, unless no line names a parent", async () => {
  const lines = [user("One"), assistant("Yes"), user("Two", { parentUuid: null })];
  const unlinked = lines.map((line) => ({ ...line, parentUuid: null }));
  expect((await read(claudeLog(lines), claudeLog(unlinked))).texts).toEqual(["> Two", "> One | Yes | > Two"]);
});

test("commands, images, interruptions and compactions appear as the user saw them", async () => {
  const { texts } = await read(
    claudeLog([
      user("Caveat", { isMeta: true }),
      user("<command-name>/model</command-name>\n<command-args>opus</command-args>"),
      user("<local-command-stdout>\x1b[1mSet\x1b[22m</local-command-stdout>"),
      user([{ type: "image", source: { type: "base64", media_type: "image/png", data: btoa("dots") } }]),
      user("[Request interrupted by user]"),
      { type: "system", subtype: "compact_boundary", parentUuid: null, logicalParentUuid: "missing" },
      user("So far", { isCompactSummary: true }),
      { type: "attachment", attachment: { type: "queued_command", prompt: "<div> is wrong</div>" } },
    ]),
  );
  expect(texts).toEqual([
    "> /model opus | Output of the command=Set | > image/png:dots | stopped | Compact the conversation=So far | > <div> is wrong</div>",
  ]);
});

test("a sub-agent is in its call, whether it has its own file or not", async () => {
  const start = [user("Go"), toolUse("t", "Task", { prompt: "Look" })];
  const inline = [user("Look", { parentUuid: null }), ...LS].map((line) => ({ ...line, isSidechain: true }));
  const end = toolResult("t", "Seen", { parentUuid: "u1", toolUseResult: { agentId: "a1" } });
  const file = claudeLog([user("Other words"), ...LS], { isSidechain: true, agentId: "a1" });
  expect((await read(claudeLog([...start, ...inline, end]))).texts).toEqual(["> Go | Task[ls=a]=Seen"]);
  expect((await read(file, claudeLog([...start, end]))).texts).toEqual(["> Go | Task[ls=a]=Seen"]);
  expect((await read(file, claudeLog([user("Go")]))).texts).toEqual(["> Go | Agent[ls=a]="]);
});

test("a resumed session has its newest ID, each line once, and only its own title", async () => {
  const log = claudeLog([user("One"), user("Two", { sessionId: "new" })]);
  const summary = (leafUuid: string) => jsonLines([{ type: "summary", summary: `Of ${leafUuid}`, leafUuid }]);
  const resumed = await read(summary("other") + log + log, summary("u1"));
  expect(resumed).toMatchObject({ texts: ["> One | > Two"], logs: [{ id: "new", title: "Of u1" }] });
  expect((await read(summary("u1") + log + jsonLines([{ type: "custom-title", customTitle: "Mine" }]))).logs[0]?.title).toBe("Mine");
});

test("a huge line and a cut last line cost only themselves", async () => {
  const { texts, problems } = await read(
    claudeLog([user("One"), assistant("x".repeat(100_000)), user("Two"), assistant("Cut")]).slice(0, -9),
  );
  expect(texts).toEqual(["> One | > Two"]);
  expect(problems.map(({ severity, position }) => `${severity} ${position}`)).toEqual(["error 2", "warning 4"]);
});

test("compression and encoding do not matter", async () => {
  const log = claudeLog(LOGIN_FIX);
  const windows = `\ufeff${log.replaceAll("\n", "\r\n\r\n")}`;
  for (const file of [gzipSync(log), zstdCompressSync(log), windows, Buffer.from(windows, "utf16le")])
    expect(await read(file)).toEqual(await read(log));
});

test.each([
  ["C:\\site\\src\\a.ts", "C:\\site", "src/a.ts"],
  ["/site2/a.ts", "/site", "/site2/a.ts"],
])("%s in %s is %s", (path, folder, expected) => {
  expect(relativePath(path, folder)).toBe(expected);
});

const PATCH = "*** Begin Patch\n*** Update File: a.ts\n@@\n-a\n+b\n*** End Patch";
const CHANGES = { [`${FOLDER}/a.ts`]: { type: "update", unified_diff: "@@ -1 +1 @@\n-a\n+b\n" } };

test.each([
  ["a command", [item("function_call", { call_id: "c", name: "shell", arguments: JSON.stringify({ command: ["apply_patch", PATCH] }) })]],
  [
    "a tool",
    [
      item("custom_tool_call", { call_id: "c", name: "apply_patch", input: PATCH }),
      event("patch_apply_end", { call_id: "c", changes: CHANGES }),
    ],
  ],
  [
    "a script",
    [
      item("custom_tool_call", { call_id: "c", name: "exec", input: "await tools.apply_patch(patch)" }),
      event("item_completed", { item: { type: "FileChange", id: "exec-1", changes: CHANGES } }),
    ],
  ],
])("a patch of Codex by %s is one edit", async (_, lines) => {
  const { messages } = await read(codexLog({ id: "t" }, [...lines, item("function_call_output", { call_id: "c", output: "Done" })]));
  expect(callsOf(messages)).toMatchObject([{ paths: ["a.ts"], result: { diffs: [{ path: "a.ts", oldText: "a\n", newText: "b\n" }] } }]);
});

test("Codex's context and rewound turns are left out, and forks, sub-agents and titles are joined", async () => {
  const subagent = { id: "s", source: { subagent: { thread_spawn: { parent_thread_id: "t" } } }, subagent_history_start_ordinal: 2 };
  const { texts, logs } = await read(
    codexLog({ id: "t" }, [
      message("user", "<environment_context>bash</environment_context>"),
      message("user", "Go"),
      event("user_message", { message: "Go" }),
      item("function_call", { call_id: "c", name: "spawn_agent", arguments: "{}" }),
      event("collab_agent_spawn_end", { call_id: "c", new_thread_id: "s" }),
      item("function_call_output", { call_id: "c", output: "s" }),
      event("turn_aborted"),
      { type: "compacted", payload: { message: "So far" } },
      message("user", "Wrong"),
      event("thread_rolled_back", { num_turns: 1 }),
    ]),
    codexLog({ id: "f", history_base: { thread_id: "t", end_ordinal_exclusive: 4 } }, [message("assistant", "Forked")]),
    codexLog(subagent, [message("assistant", "Inherited"), message("assistant", "Own")]),
    jsonLines([{ id: "t", thread_name: "Named" }]),
  );
  expect(texts).toEqual(["> Go | spawn_agent[Own]=s | stopped | stopped", "> Go | Forked"]);
  expect(logs[0]?.title).toBe("Named");
});

test("the first format of Codex has no envelopes", async () => {
  const { texts } = await read(
    jsonLines([
      { id: "t", timestamp: "2025-08-01T10:00:00Z", instructions: null },
      { record_type: "state" },
      { type: "local_shell_call", call_id: "c", action: { command: ["bash", "-lc", "make"] } },
      { type: "function_call_output", call_id: "c", output: JSON.stringify({ output: "No rule", metadata: { exit_code: 2 } }) },
    ]),
  );
  expect(texts).toEqual(["make!No rule"]);
});

test("the instructions keep the start of a long session, within their limit", async () => {
  const long = "x".repeat(90_000);
  const { messages } = await read(
    claudeLog([user("/clear"), user(`First ${long}`), ...LOGIN_FIX, user(`So far ${long}`, { isCompactSummary: true })]),
  );
  const text = handover(messages, long);
  expect(text).toMatch(/src\/auth\/cookie.ts.*First x.*So far x/s);
  expect(text.length).toBeLessThanOrEqual(SCALARS.SessionInstructions.maxLength);
});

test.for([
  ["/plan a shop", [user("/plan a shop"), assistant("Done"), user("Thanks")]],
  ["Fix it", [user("/model opus"), user("<local-command-stdout>Set</local-command-stdout>"), user("Fix it")]],
  ["Fix it", [user("/compact briefly"), user("So far", { isCompactSummary: true }), user("Fix it")]],
  ["/review", [user("/login"), user("/review"), ...LS]],
  ["Add a cart", [user("\n## Task\n\n```text\nAdd a cart\n```")]],
  ["Add a cart", [user("## Add a cart")]],
  ["Add a cart", [user("Implement the following plan:\n\n# Plan: Add a cart\n\n## Context\nThe shop has none.")]],
  ["Plan prices", [user("A previous agent produced the plan below. Implement it.\n\n## Plan prices\nThere are none.")]],
  ["Implement the following plan:", [user("Implement the following plan:")]],
] as const)("a log without a title is named after its task: %s", async ([title, lines]) => {
  expect(titleOfRequest((await read(claudeLog([...lines]))).messages)).toBe(title);
});

test("the file of a sub-agent without an ID does not take the place of its session", async () => {
  const folder = new LogFolder({ limits: LIMITS, tally: new Tally(), onBytes: () => undefined });
  const files = { "agent-1.jsonl": claudeLog([user("Look"), ...LS], { isSidechain: true }), "f0.jsonl": claudeLog([user("Go")]) };
  for (const [name, log] of Object.entries(files)) await folder.add({ name, size: log.length, read: () => [Buffer.from(log)] });
  expect(folder.sessions().map(({ name }) => name)).toEqual(["f0.jsonl"]);
});

test("the error of a tool loses the element around it", async () => {
  const call = [toolUse("s", "Bash", { command: "ls" }), toolResult("s", "<tool_use_error>No <b>\nhere</tool_use_error>")];
  expect((await read(claudeLog(call))).texts).toEqual(["ls=No <b>\nhere"]);
});
