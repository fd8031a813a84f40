import { execFile } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { testClient } from "#sdk/testing/test-client";
import { freePort } from "../../../scripts/test/free-port.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { testAgentEntry } from "../../../server/agents/acp/testing/start-test-agent.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { GatewayProcess, shareGateway } from "../../testing/gateway-process.ts";
import { ScriptedHttpGateway } from "../../testing/scripted-http-gateway.ts";
import { DIMINUENDO } from "../testing/bridge-process.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

const gateway = shareGateway();

async function start(args: readonly string[], input = ""): Promise<CommandProcess> {
  return new CommandProcess(args, { input, env: { DIMINUENDO_URL: (await gateway()).url } });
}

/** Runs a command to its end. */
async function run(...args: string[]): Promise<CommandResult> {
  return (await start(args)).result;
}

test("run prints the answer and nothing else, and takes the prompt from a pipe", async () => {
  const [given, piped] = await Promise.all([
    start(["run", "Hello", "--agent", "echo"]),
    start(["run", "-", "--agent", "echo"], "From a file\n"),
  ]);
  expect(await given.result).toEqual({ code: 0, output: "Hello\n", errors: "" });
  expect(await piped.result).toEqual({ code: 0, output: "From a file\n", errors: "" });
});

test("run sends files with the prompt", async () => {
  expect(await run("run", "Look", "--agent", "echo", "--name", "Attached", "--attach", DIMINUENDO)).toMatchObject({
    code: 0,
    errors: "",
  });
  const [session] = JSON.parse((await run("sessions", "list", "--search", "attached", "--json")).output) as Session[];
  const events = await run("sessions", "export", session?.id ?? "", "--json");
  expect(JSON.parse(events.output.split("\n")[0] ?? "")).toMatchObject({ type: "turn_started", attachments: [{ name: "diminuendo.js" }] });
  expect(await run("run", "Look", "--attach", "no-such-file")).toMatchObject({ code: 2, output: "" });
});

test("an invalid prompt is rejected with the reason", async () => {
  const { code, errors } = await (await start(["run", "--agent", "echo"], "x".repeat(100_001))).result;
  expect([code, errors]).toEqual([1, expect.stringMatching(/INVALID_MESSAGE\)\n {2}\/text .* 100000 characters\n$/)]);
});

test("an unknown agent leads to the list of agents", async () => {
  const [unknown, agents] = await Promise.all([run("run", "Hello", "--agent", "nobody"), run("agents")]);
  expect(unknown).toMatchObject({ code: 1, output: "", errors: expect.stringContaining("diminuendo agents") });
  expect(agents.output).toMatch(/^coding-agent \(default\) {2}.*\necho .* free +Repeats the prompt\.$/m);
});

test("run rejects permissions unless it may approve them, and says so", async () => {
  const [rejected, approved] = await Promise.all([run("run", "Write a greeting"), run("run", "Write a greeting", "--approve", "--json")]);
  expect(rejected).toMatchObject({ code: 0, errors: "Rejected: Run node hello.mjs. --approve grants permissions.\n" });
  expect(approved).toMatchObject({ code: 0, errors: "" });
  expect(JSON.parse(approved.output)).toMatchObject({
    outcome: "complete",
    stopReason: "end_turn",
    text: expect.stringContaining("Done: `hello.mjs` greets world"),
    files: [{ path: "hello.mjs", change: "created" }],
    requests: [{ permission: "Run node hello.mjs", approved: true }, { dismissed: true }],
    usage: { outputTokens: expect.any(Number) },
  });
});

test("Ctrl-C stops the turn, and ends the command as a signal does", async () => {
  const file = join(await temporaryFolder(), "agents.json");
  await writeFile(file, JSON.stringify({ test: testAgentEntry() }));
  const { url } = await GatewayProcess.start({ AGENTS_FILE: file });
  // This turn runs until it is stopped.
  const command = new CommandProcess(["run", "work", "--agent", "test", "--json", "--url", url]);
  const client = testClient(url);
  await client.connect();
  const isRunning = async () => (await client.listSessions()).sessions.find(({ status }) => status === "running");
  await expect.poll(isRunning).toBeDefined();
  command.child.kill("SIGINT");
  const { code, output } = await command.result;
  expect(code).toBe("SIGINT");
  expect(JSON.parse(output)).toMatchObject({ outcome: "stopped" });
  expect(await isRunning()).toBeUndefined();
});

test("sessions are listed, shown, exported, archived and deleted", async () => {
  const client = testClient((await gateway()).url);
  await client.connect();
  const { session } = await client.createSession({ agentType: "echo", name: "To \u001b[31mkeep" });
  await (await (await client.join(session.id)).runTurn("Hello there")).ended;
  const [listed, shown, exported, events] = await Promise.all([
    run("sessions", "list", "--search", "keep TO"),
    run("sessions", "show", session.id, "--json"),
    run("sessions", "export", session.id),
    run("sessions", "export", session.id, "--json"),
  ]);
  expect(listed.output).toMatch(new RegExp(`^ID .*\n${session.id}  ready .* echo +To keep\n$`));
  expect(JSON.parse(shown.output)).toMatchObject({ id: session.id, messages: [{ text: "Hello there" }, { role: "agent" }] });
  expect(exported.output).toContain("Hello there");
  expect(events.output.split("\n").map((line) => line && JSON.parse(line).seq)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, ""]);
  expect(await run("sessions", "rewind", session.id, "--dry-run")).toMatchObject({ code: 0, output: "No file changes.\n" });
  expect(await run("sessions", "rewind", session.id)).toMatchObject({ code: 2, errors: expect.stringContaining("--yes") });
  expect(await run("sessions", "rewind", session.id, "--yes")).toMatchObject({ code: 0, errors: "Rewound the session.\n" });
  expect(await run("sessions", "rewind", session.id)).toMatchObject({ code: 1, errors: expect.stringContaining("no turn") });
  expect(await run("sessions", "clear", session.id, "--summary", "So far")).toMatchObject({ code: 0, output: "" });
  expect(await run("sessions", "summarize", session.id)).toMatchObject({ code: 0, output: "So far\n" });
  expect(await run("sessions", "archive", session.id)).toMatchObject({ code: 0, output: "" });
  const all = async (...more: string[]) =>
    (JSON.parse((await run("sessions", "list", "--json", ...more)).output) as Session[]).map(({ id }) => id);
  const [visible, everything] = await Promise.all([all(), all("--all")]);
  expect([visible.includes(session.id), everything.includes(session.id)]).toEqual([false, true]);
  expect(await run("sessions", "delete", session.id)).toMatchObject({ code: 2, errors: expect.stringContaining("--yes") });
  expect(await run("sessions", "delete", session.id, "--yes")).toMatchObject({ code: 0, errors: "Deleted To keep.\n" });
  expect(await run("sessions", "show", session.id)).toMatchObject({
    code: 1,
    output: "",
    errors: expect.stringContaining("SESSION_NOT_FOUND"),
  });
});

test("configuration is set, read and watched", async () => {
  const watching = await start(["config", "watch", "--json"]);
  const changed = once(watching.child.stdout ?? expect.fail(), "data");
  // The watch may begin after the first change.
  let count = 0;
  const timer = { isOver: false };
  void changed.then(() => (timer.isOver = true));
  while (!timer.isOver) await run("config", "set", "columns", String(++count));
  expect(JSON.parse(String(await changed))).toMatchObject({ op: "set", key: "columns" });
  const [value, json, missing] = await Promise.all([
    run("config", "get", "columns"),
    run("config", "get", "--json"),
    run("config", "get", "nothing"),
  ]);
  expect(value).toMatchObject({ code: 0, output: `${count}\n` });
  expect(JSON.parse(json.output)).toEqual({ columns: count });
  expect(missing).toMatchObject({ code: 1, output: "" });
});

testWith("bash")("a reader that closes the pipe ends the command quietly", async () => {
  const client = testClient((await gateway()).url);
  await client.connect();
  const { session } = await client.createSession({ agentType: "echo", name: "Piped" });
  const joined = await client.join(session.id);
  // More than pipes and their buffers hold.
  for (let count = 0; count < 20; count++) await (await joined.runTurn("long ".repeat(5000), { whenBusy: "queue" })).ended;
  const script = `"$NODE" "$DIMINUENDO" sessions export ${session.id} | head -c 4; echo " \${PIPESTATUS[0]}"`;
  const env = { ...process.env, NODE: process.execPath, DIMINUENDO, DIMINUENDO_URL: (await gateway()).url };
  const { stdout, stderr } = await promisify(execFile)("bash", ["--norc", "-c", script], { env });
  expect([stdout, stderr]).toEqual(["# Pi 141\n", ""]);
});

test("without a gateway or a valid token, commands say what to do", async () => {
  const refusing = await ScriptedHttpGateway.start();
  const expired = new CommandProcess(["sessions", "list", "--url", refusing.url], { env: { DIMINUENDO_TOKEN: "old" } });
  const request = await refusing.next();
  expect(request.headers.authorization).toBe("Bearer old");
  request.refuse("AUTH_FAILED", { detail: "The token has expired." });
  const url = `http://127.0.0.1:${await freePort()}`;
  const down = await Promise.all(
    [
      ["sessions", "list"],
      ["run", "Hello"],
    ].map((args) => new CommandProcess([...args, "--url", url]).result),
  );
  expect(await expired.result).toEqual({
    code: 4,
    output: "",
    errors: "The token has expired. (AUTH_FAILED)\nSet DIMINUENDO_TOKEN to a valid token.\n",
  });
  for (const result of down) {
    expect(result).toMatchObject({ code: 3, output: "", errors: expect.stringContaining("Start a gateway with: diminuendo start") });
  }
});
