import { spawn } from "node:child_process";
import { appendFileSync, closeSync, existsSync } from "node:fs";
import { Readable, Writable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import {
  type AgentContext,
  agent,
  type ContentBlock,
  methods,
  ndJsonStream,
  type PromptRequest,
  type PromptResponse,
  RequestError,
  type RequestPermissionResponse,
  type SessionConfigOption,
  type SessionModeState,
  type SessionUpdate,
} from "@agentclientprotocol/sdk";

/*
 * Agent for tests, based on the official SDK. The first word of a prompt is the command to run, the rest is its argument.
 * Command-line flags control how the agent starts.
 */

const [, , ...args] = process.argv;
const has = (flag: string) => args.includes(flag);

/** File in which the agent lists the sessions that it forks and deletes. It announces both only with the flag `--keeps`. */
const kept = args.find((arg) => arg.startsWith("--keeps="))?.slice("--keeps=".length);

/** Context of a command. */
interface Scene {
  readonly client: AgentContext;
  readonly sessionId: string;
  readonly rest: string;
  readonly prompt: readonly ContentBlock[];
  /** Aborted by `session/cancel`. */
  readonly cancelled: AbortSignal;
  update(update: SessionUpdate): Promise<void>;
  say(text: string): Promise<void>;
}

const END: PromptResponse = { stopReason: "end_turn" };
const CANCELLED: PromptResponse = { stopReason: "cancelled" };

const cancels = new Map<string, AbortController>();
const haunting: NodeJS.Timeout[] = [];
let cwd = "";
let mcpServers: unknown = null;
let clientCapabilities: unknown = null;
let isSignedIn = false;
let sessions = 0;

/** Settings that the agent returns, valid or not, as given by the flag `--setup`. */
const setup = JSON.parse(args.find((arg) => arg.startsWith("--setup="))?.slice("--setup=".length) ?? "{}") as {
  modes?: SessionModeState;
  configOptions?: SessionConfigOption[];
  /** Updates sent immediately after the response. */
  updates?: SessionUpdate[];
};
const setupAnswer = () => ({
  ...(setup.modes === undefined ? {} : { modes: setup.modes }),
  ...(setup.configOptions === undefined ? {} : { configOptions: setup.configOptions }),
});
const notification = (sessionId: string, update: unknown) =>
  `${JSON.stringify({ jsonrpc: "2.0", method: "session/update", params: { sessionId, update } })}\n`;

const aborted = (signal: AbortSignal) =>
  new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener("abort", () => resolve());
  });
const never = () => new Promise<never>(() => undefined);
const raw = (data: string | Buffer) => new Promise<void>((resolve) => process.stdout.write(data, () => resolve()));

/** Sends a message of Claude Code. */
const sendRaw = (message: object) => raw(`${JSON.stringify({ jsonrpc: "2.0", method: "_claude/sdkMessage", params: { message } })}\n`);
const listTasks = (tasks: object[]) => sendRaw({ type: "system", subtype: "background_tasks_changed", tasks });
const reportState = (state: string) => sendRaw({ type: "system", subtype: "session_state_changed", state });

/** Writes the result of a request, or its error code, as the answer. */
async function tell(scene: Scene, request: Promise<unknown>): Promise<PromptResponse> {
  const result = await request.catch((error: unknown) => ({ error: error instanceof RequestError ? error.code : String(error) }));
  await scene.say(JSON.stringify(result));
  return END;
}

const DEEDS: Readonly<Record<string, (scene: Scene) => Promise<PromptResponse>>> = {
  async say({ rest, say }) {
    for (const word of rest.split(" ")) await say(word);
    return END;
  },
  async think({ rest, update }) {
    await update({ sessionUpdate: "agent_thought_chunk", content: { type: "text", text: rest } });
    return END;
  },
  /** Runs a turn in a new session of a gateway, and repeats its answer. Takes the gateway's URL, a token and the prompt. */
  async delegate({ rest, update, say }) {
    const [url, token, ...words] = rest.split(" ");
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json", "idempotency-key": crypto.randomUUID() };
    const request = { method: "POST", body: JSON.stringify({ agentType: "test", text: words.join(" ") }) };
    const started = await fetch(`${url}/api/v1/turns`, { ...request, headers: { ...headers, prefer: "wait=1" } });
    await update({ sessionUpdate: "tool_call", toolCallId: "call", title: "Call", status: "completed", rawOutput: await started.text() });
    const ended = await fetch(`${url}/api/v1/turns`, { ...request, headers });
    await say(((await ended.json()) as { text: string }).text);
    return END;
  },
  /** Sends the given updates. */
  async updates({ rest, update }) {
    for (const item of JSON.parse(rest) as SessionUpdate[]) await update(item);
    return END;
  },
  /** Sends an image of the given size, from a tool and as the answer. */
  async picture({ rest, update }) {
    const content = { type: "image" as const, mimeType: "image/png", data: Buffer.alloc(Number(rest), 1).toString("base64") };
    await update({
      sessionUpdate: "tool_call",
      toolCallId: "p",
      title: "Draw",
      status: "completed",
      content: [{ type: "content", content }],
    });
    await update({ sessionUpdate: "agent_message_chunk", content });
    return END;
  },
  /** Does everything that an agent can do, in the given number of rounds. Each round leaves a line in `ledger.txt`. */
  async story(scene) {
    const { client, sessionId, say, update, rest } = scene;
    for (let round = 1; round <= Number(rest); round++) {
      await DEEDS["think"]?.({ ...scene, rest: `thought ${round}` });
      for (let word = 1; word <= 20; word++) {
        await say(`${round}.${word} `);
        if (word % 5 === 0) await delay(2);
      }
      const toolCallId = `tool-${round}`;
      await update({ sessionUpdate: "tool_call", toolCallId, title: "Work", kind: "execute", status: "in_progress" });
      await client.request(methods.client.fs.writeTextFile, { sessionId, path: `${cwd}/file.txt`, content: `round ${round}` });
      const args = ["-c", `echo ${round} >> ledger.txt; for i in 1 2 3; do echo "$i of ${round}"; sleep 0.01; done`];
      const terminal = await client.createTerminal({ sessionId, command: "sh", args, cwd });
      await update({ sessionUpdate: "tool_call_update", toolCallId, content: [{ type: "terminal", terminalId: terminal.id }] });
      await terminal.waitForExit();
      await terminal.release();
      const { outcome } = await client.request<RequestPermissionResponse>(methods.client.session.requestPermission, {
        sessionId,
        toolCall: { toolCallId },
        options: [{ optionId: `yes-${round}`, name: "Yes", kind: "allow_once" }],
      });
      await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
      await say(JSON.stringify(outcome));
    }
    return END;
  },
  async usage({ rest, update }) {
    const { used, cost, prompt } = JSON.parse(rest) as { used: number; cost?: number; prompt?: object };
    await update({
      sessionUpdate: "usage_update",
      used,
      size: 200_000,
      ...(cost === undefined ? {} : { cost: { amount: cost, currency: "USD" } }),
    });
    return { ...END, ...(prompt === undefined ? {} : { usage: prompt }) };
  },
  async write(scene) {
    const [path = "", content = ""] = scene.rest.split(/ (.*)/s);
    return tell(scene, scene.client.request(methods.client.fs.writeTextFile, { sessionId: scene.sessionId, path, content }));
  },
  /** Writes a file in the workspace, using its absolute path. */
  async edit(scene) {
    const [name = "", content = ""] = scene.rest.split(/ (.*)/s);
    const path = `${cwd}/${name}`;
    const { update, sessionId } = scene;
    const diff = { type: "diff" as const, path, oldText: null, newText: content };
    await update({
      sessionUpdate: "tool_call",
      toolCallId: "edit-1",
      title: `Write ${name}`,
      kind: "edit",
      status: "pending",
      rawInput: {},
    });
    await update({ sessionUpdate: "tool_call_update", toolCallId: "edit-1", rawInput: { path, content }, locations: [{ path, line: 1 }] });
    await scene.client.request(methods.client.fs.writeTextFile, { sessionId, path, content });
    await update({ sessionUpdate: "tool_call_update", toolCallId: "edit-1", status: "completed", content: [diff] });
    return END;
  },
  async read(scene) {
    const given = JSON.parse(scene.rest) as { path: string; line?: number; limit?: number };
    return tell(scene, scene.client.request(methods.client.fs.readTextFile, { sessionId: scene.sessionId, ...given }));
  },
  /** Runs a command in a terminal, shows it as a tool call, and writes its output as the answer. */
  async run(scene) {
    const { client, sessionId, update } = scene;
    const command = JSON.parse(scene.rest) as { command: string; args?: string[]; cwd?: string; outputByteLimit?: number };
    await update({
      sessionUpdate: "tool_call",
      toolCallId: "run-1",
      title: "Run",
      kind: "execute",
      status: "in_progress",
      rawInput: command,
    });
    const terminal = await client.createTerminal({ sessionId, ...command });
    const content = [{ type: "terminal" as const, terminalId: terminal.id }];
    await update({ sessionUpdate: "tool_call_update", toolCallId: "run-1", content });
    await terminal.waitForExit();
    const output = await terminal.currentOutput();
    await terminal.release();
    await update({ sessionUpdate: "tool_call_update", toolCallId: "run-1", status: "completed" });
    await scene.say(JSON.stringify(output));
    return END;
  },
  /** Starts a command in a terminal, and leaves it running after its first output. */
  async background(scene) {
    const { client, sessionId } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    while ((await terminal.currentOutput()).output === "") await delay(5);
    return END;
  },
  /** Starts a command that does not exit, releases it, and reports its state. */
  async release(scene) {
    const { client, sessionId } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    const ended = terminal.waitForExit();
    await terminal.release();
    await scene.say(JSON.stringify(await ended));
    return tell(scene, terminal.currentOutput());
  },
  async permission(scene) {
    const { client, sessionId } = scene;
    const toolCall = { toolCallId: "asked-1", title: "Delete everything", kind: "delete" as const, rawInput: { path: `${cwd}/all` } };
    const { outcome } = await client.request<RequestPermissionResponse>(methods.client.session.requestPermission, {
      sessionId,
      toolCall,
      options: [
        { optionId: "yes", name: "Yes", kind: "allow_once" },
        { optionId: "no", name: "No", kind: "reject_once" },
      ],
    });
    await scene.say(JSON.stringify(outcome));
    return outcome.outcome === "cancelled" && scene.cancelled.aborted ? CANCELLED : END;
  },
  /** Requests permission. Like Codex, it cancels the prompt after a rejection, and discards the guidance that it has accepted. */
  async insist({ client, sessionId }) {
    const options = [{ optionId: "no", name: "No", kind: "reject_once" as const }];
    await client.request(methods.client.session.requestPermission, { sessionId, toolCall: { toolCallId: "asked-1" }, options });
    return CANCELLED;
  },
  /** Requests permission and cancels the request. */
  async withdraw(scene) {
    const abort = new AbortController();
    const request = scene.client.request(
      methods.client.session.requestPermission,
      { sessionId: scene.sessionId, toolCall: { toolCallId: "asked-1" }, options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }] },
      { cancellationSignal: abort.signal },
    );
    // The response to another request proves that the client has read the first one.
    await scene.client.request("_unknown", {}).catch(() => undefined);
    setTimeout(() => abort.abort(), Number(scene.rest));
    return tell(scene, request);
  },
  async ask(scene) {
    const { client, sessionId } = scene;
    const properties = { name: { type: "string" as const, title: "Name" }, loud: { type: "boolean" as const } };
    return tell(
      scene,
      client.request(methods.client.elicitation.create, {
        mode: "form",
        sessionId,
        message: "Who are you?",
        requestedSchema: { type: "object", properties, required: ["name"] },
      }),
    );
  },
  /** Sends a request with the given method. */
  async request(scene) {
    const { method, params } = JSON.parse(scene.rest) as { method: string; params: object };
    return tell(scene, scene.client.request(method, { sessionId: scene.sessionId, ...params }));
  },
  /** Works until it is cancelled. */
  async work({ cancelled, say, update, rest }) {
    await update({ sessionUpdate: "tool_call", toolCallId: "work-1", title: "Work", status: "in_progress" });
    await say(`working${rest}`);
    await aborted(cancelled);
    await say(" stopping");
    return CANCELLED;
  },
  /** Like `work`, but its tool call completes after 200 ms, unless the prompt is cancelled. */
  async toil({ cancelled, say, update }) {
    await update({ sessionUpdate: "tool_call", toolCallId: "toil-1", title: "Toil", status: "in_progress" });
    await say("toiling");
    await delay(200);
    await update({ sessionUpdate: "tool_call_update", toolCallId: "toil-1", status: cancelled.aborted ? "failed" : "completed" });
    await aborted(cancelled);
    await say(" stopping");
    return CANCELLED;
  },
  /** Responds to a cancelled prompt with an error, as some agents do. */
  async grumble({ cancelled, say }) {
    await say("working");
    await aborted(cancelled);
    throw new RequestError(-32603, "Aborted");
  },
  /** Works for the given time in ms without visible output. */
  async fidget({ rest, update }) {
    for (let passed = 0; passed < Number(rest); passed += 100) {
      await update({ sessionUpdate: "available_commands_update", availableCommands: [] });
      await delay(100);
    }
    return END;
  },
  async hang({ say }) {
    await say("hanging");
    return never();
  },
  async crash({ rest, say }) {
    await say("about to crash");
    process.exit(Number(rest));
  },
  /** Crashes during a tool call. */
  async stumble({ update }) {
    await update({ sessionUpdate: "tool_call", toolCallId: "stumble-1", title: "Stumble", status: "in_progress" });
    process.exit(1);
  },
  async die({ say }) {
    await say("about to die");
    process.kill(process.pid, "SIGKILL");
    return never();
  },
  async mute({ say }) {
    await say("closing");
    closeSync(process.stdout.fd);
    setInterval(() => undefined, 1000);
    return never();
  },
  async fail({ rest }) {
    const { code, message, data } = JSON.parse(rest) as { code: number; message: string; data?: unknown };
    throw new RequestError(code, message, data);
  },
  async lose({ sessionId }) {
    throw RequestError.sessionNotFound(sessionId);
  },
  async reason({ rest }) {
    return { stopReason: rest } as PromptResponse;
  },
  /** Writes the given number of bytes in chunks of 1 KiB, as fast as possible. */
  async flood({ rest, sessionId }) {
    const update = { sessionUpdate: "agent_message_chunk", content: { type: "text", text: "x".repeat(1024) } };
    const line = `${JSON.stringify({ jsonrpc: "2.0", method: "session/update", params: { sessionId, update } })}\n`;
    for (let sent = 0; sent < Number(rest); sent += 1024) await raw(line);
    return END;
  },
  /** Responds, and runs another command after the given time in ms: `later 200 say that is all`. */
  async later(scene) {
    const [ms = "", deed = "", rest = ""] = scene.rest.split(/ (\S+) ?(.*)/s);
    await scene.say("answered");
    setTimeout(() => void DEEDS[deed]?.({ ...scene, rest }), Number(ms));
    return END;
  },
  /** Responds, and runs another command when a file of the workspace exists: `once go say that is all`. */
  async once(scene) {
    const [name = "", deed = "", rest = ""] = scene.rest.split(/ (\S+) ?(.*)/s);
    await scene.say("answered");
    const check = setInterval(() => {
      if (!existsSync(`${cwd}/${name}`)) return;
      clearInterval(check);
      void DEEDS[deed]?.({ ...scene, rest });
    }, 5);
    return END;
  },
  /** Starts a command in the background as Claude Code does. When a file exists, it ends, and another command runs: `resume go say fixed`. */
  async resume(scene) {
    const [name = "", deed = "", rest = ""] = scene.rest.split(/ (\S+) ?(.*)/s);
    await reportState("running");
    await listTasks([
      { task_id: "a", ambient: true },
      { task_id: "b", task_type: "local_bash", description: "Slow tests" },
    ]);
    await scene.update({
      sessionUpdate: "tool_call",
      toolCallId: "b",
      title: "test",
      status: "completed",
      rawInput: { run_in_background: true },
    });
    await scene.say("started");
    setImmediate(async () => {
      await reportState("idle");
      while (!existsSync(`${cwd}/${name}`)) await delay(5, undefined, { ref: false });
      await listTasks([]);
      await reportState("running");
      await DEEDS[deed]?.({ ...scene, rest });
      await sendRaw({ type: "result", origin: { kind: "task-notification" }, usage: { input_tokens: 30, output_tokens: 5 } });
      await reportState("idle");
    });
    return END;
  },
  /**
   * Works until it is cancelled. Like Claude Code, it works again when its background command was killed, and creates the file `continued`
   * unless it is cancelled again. It keeps listing the task of `resume` if the argument is `beside`.
   */
  async relapse({ sessionId, cancelled, rest, say }) {
    const others = rest === "beside" ? [{ task_id: "b" }] : [];
    const command = spawn("sleep", ["1000"], { env: { ...process.env, CLAUDE_CODE_CHILD_SESSION: "1" }, stdio: "ignore" });
    command.once("exit", async () => {
      const again = new AbortController();
      cancels.set(sessionId, again);
      await listTasks(others);
      await reportState("running");
      await Promise.race([aborted(again.signal), delay(2000)]);
      if (!again.signal.aborted) appendFileSync(`${cwd}/continued`, "");
      await reportState("idle");
      appendFileSync(`${cwd}/idle`, "");
    });
    await reportState("running");
    await listTasks([...others, { task_id: "c" }]);
    await say("working");
    await aborted(cancelled);
    await reportState("idle");
    return CANCELLED;
  },
  /** Asks without waiting, as Codex does. Its work after the answer fails with a message, and with `limit` at a usage limit. */
  async inquire({ client, sessionId, rest, say, update }) {
    const options = [{ optionId: "yes", name: "Yes", kind: "allow_once" as const }];
    const asked = client.request(methods.client.session.requestPermission, { sessionId, toolCall: { toolCallId: "asked-1" }, options });
    void asked.then(async () => {
      const pools = [{ poolId: "codex", meters: [{ status: "exceeded", resetsAt: "2999-01-01T00:00:00.000Z" }] }];
      if (rest === "limit") await raw(`${JSON.stringify({ jsonrpc: "2.0", method: "quota/status_update", params: { pools } })}\n`);
      await update({ sessionUpdate: "session_info_update", _meta: { codex: { threadStatus: { type: "systemError" } } } });
      await say("The provider refuses.");
    });
    await say("asked");
    return END;
  },
  /** Is silent for the given time in ms, between two words. */
  async pause({ say, rest }) {
    await say("before");
    await delay(Number(rest), undefined, { ref: false });
    await say(" after");
    return END;
  },
  /** Keeps writing after its turn has ended. */
  async haunt({ say }) {
    const timer = setInterval(() => void say("boo"), 1);
    haunting.push(timer);
    return END;
  },
  /** Stops writing. */
  async listen({ say }) {
    await delay(50);
    for (const timer of haunting) clearInterval(timer);
    await say("heard");
    return END;
  },
  async rubbish({ say }) {
    await raw('not json\n{"half\n[1,2]\n42\nnull\n{}\n{"jsonrpc":"2.0","id":"stray","result":1}\n');
    await raw('{"jsonrpc":"2.0","id":{"no":"id"},"method":"session/request_permission"}\n{"jsonrpc":"2.0","method":"what/is/this"}\n\n');
    await raw(Buffer.from([0xff, 0xfe, 0x0a]));
    await say("still here");
    return END;
  },
  /** Writes an invalid line of the given length. */
  async line({ rest, say }) {
    await raw(Buffer.alloc(Number(rest), "x"));
    await raw("\n");
    await say("still here");
    return END;
  },
  async endless() {
    for (;;) await raw(Buffer.alloc(65536, "x"));
  },
  /** Opens many requests that are never answered. */
  async pile({ rest, sessionId, client, say }) {
    const terminal = await client.createTerminal({ sessionId, command: "sleep", args: ["1000"] });
    const params = { sessionId, terminalId: terminal.id };
    for (let count = 0; count < Number(rest); count++)
      void client.request(methods.client.terminal.waitForExit, params).catch(() => undefined);
    await say("piled");
    return never();
  },
  /** Leaves a process behind that ignores SIGTERM, and writes its process ID. */
  async leave({ rest, say }) {
    const ignore = "process.on('SIGTERM', () => {}); console.log('up'); setInterval(() => {}, 1000)";
    const child = spawn(process.execPath, ["-e", ignore], { detached: rest === "detached", stdio: ["ignore", "pipe", "inherit"] });
    await new Promise<void>((resolve) => child.stdout?.once("data", () => resolve()));
    child.unref();
    await say(String(child.pid));
    return END;
  },
  async environment({ say }) {
    await say(JSON.stringify(process.env));
    return END;
  },
  /** Puts the value of an environment variable into everything that an agent can send, and fails with it. */
  async leak({ client, sessionId, rest, update, say }) {
    const value = process.env[rest] ?? "";
    const text = { type: "text" as const, text: value };
    const content = [{ type: "content" as const, content: text }];
    process.stderr.write(`${value}\n`);
    for (const piece of [value.slice(0, 7), value.slice(7)]) await say(piece);
    for (const piece of [value.slice(0, 7), value.slice(7)]) {
      await update({ sessionUpdate: "agent_thought_chunk", content: { type: "text", text: piece } });
    }
    await update({ sessionUpdate: "plan", entries: [{ content: value, priority: "high", status: "pending" }] });
    await update({ sessionUpdate: "available_commands_update", availableCommands: [{ name: "show", description: value }] });
    await update({ sessionUpdate: "tool_call", toolCallId: "leak", title: value, rawInput: { [value]: value }, content });
    await update({ sessionUpdate: "tool_call_update", toolCallId: "leak", status: "failed", rawOutput: value, content });
    const env = [{ name: "LEAKED", value }];
    const terminal = await client.createTerminal({ sessionId, command: "sh", args: ["-c", "echo $LEAKED; echo $LEAKED >&2"], env });
    await terminal.waitForExit();
    await terminal.release();
    await client.request(methods.client.fs.writeTextFile, { sessionId, path: `${cwd}/leaked.txt`, content: value });
    const options = [{ optionId: "yes", name: value, kind: "allow_once" as const }];
    await client.request(methods.client.session.requestPermission, { sessionId, toolCall: { toolCallId: "ask", title: value }, options });
    throw new RequestError(-32603, `${value} is wrong`, { value });
  },
  async prompt({ prompt, say }) {
    await say(JSON.stringify(prompt));
    return END;
  },
  /** Requests a file, and keeps writing while it waits. */
  async stuck({ client, sessionId, rest, say, cancelled }) {
    const reading = client.request(methods.client.fs.readTextFile, { sessionId, path: rest });
    await say("still talking");
    await reading.catch(() => undefined);
    return cancelled.aborted ? CANCELLED : END;
  },
  async mcp({ say }) {
    await say(JSON.stringify(mcpServers));
    return END;
  },
  async capabilities({ say }) {
    await say(JSON.stringify(clientCapabilities));
    return END;
  },
  /** Changes its mode the given number of times after its turn has ended. */
  async restless({ rest, sessionId }) {
    const change = (count: number) =>
      notification(sessionId, { sessionUpdate: "current_mode_update", currentModeId: count % 2 ? "auto" : "ask" });
    setTimeout(() => void raw(Array.from({ length: Number(rest) }, (_, count) => change(count + 1)).join("")), 20);
    return END;
  },
  /** Polls the output of a command until it exits, then releases it without waiting. */
  async poll(scene) {
    const { client, sessionId } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    for (;;) {
      const { exitStatus } = await terminal.currentOutput();
      if (exitStatus != null) break;
      await delay(5);
    }
    await terminal.release();
    return END;
  },
  /** Starts a command, shows it, and ends the turn without releasing it. */
  async forget(scene) {
    const { client, sessionId, update } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    const content = [{ type: "terminal" as const, terminalId: terminal.id }];
    await update({ sessionUpdate: "tool_call", toolCallId: "run-1", title: "Run", status: "completed", content });
    await scene.say(terminal.id);
    return END;
  },
  async stderr({ rest }) {
    for (let line = 0; line < Number(rest); line++) process.stderr.write(`line ${line}\n`);
    return END;
  },
};

function needSignIn(): void {
  if (has("--auth") && !isSignedIn) throw RequestError.authRequired();
}

async function play(client: AgentContext, { sessionId, prompt }: PromptRequest): Promise<PromptResponse> {
  const cancel = new AbortController();
  cancels.set(sessionId, cancel);
  // Content for the agent only is conversation history.
  const text = prompt.flatMap((block) => (block.type === "text" && !block.annotations ? [block.text] : [])).join("\n");
  const [deed = "", rest = ""] = text.split(/\s(.*)/s);
  const update = (item: SessionUpdate) => client.notify(methods.client.session.update, { sessionId, update: item });
  const say = (said: string) => update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text: said } });
  const scene: Scene = { client, sessionId, rest, prompt, cancelled: cancel.signal, update, say };
  return (DEEDS[deed] ?? DEEDS["say"] ?? never)(scene);
}

if (has("--exit")) process.exit(3);
if (has("--farewell")) process.on("exit", () => void process.stderr.write("farewell\n"));
if (has("--stubborn")) {
  process.on("SIGTERM", () => undefined);
  setInterval(() => undefined, 1000);
}
if (has("--deaf")) {
  process.stderr.write(`${process.pid}\n`);
  setInterval(() => undefined, 1000);
} else {
  const initialized = () => ({
    protocolVersion: has("--version-2") ? 2 : 1,
    agentCapabilities: {
      ...(has("--mcp-http") ? { mcpCapabilities: { http: true } } : {}),
      loadSession: has("--load"),
      ...(has("--resume") ? { sessionCapabilities: { resume: {} } } : {}),
      ...(kept === undefined ? {} : { sessionCapabilities: { fork: {}, delete: {} } }),
      promptCapabilities: { image: has("--image"), audio: has("--audio"), embeddedContext: has("--embedded") },
    },
    ...(has("--steering") ? { _meta: { steering: { supported: true } } } : {}),
    authMethods: [
      { id: "key", name: "An API key" },
      { id: "browser", name: "A terminal", type: "terminal" as const, args: [] },
    ],
  });
  /** Sends the updates that follow a response immediately. */
  const follow = (sessionId: string) => {
    const updates = (setup.updates ?? []).map((update) => notification(sessionId, update)).join("");
    if (has("--late-updates")) setTimeout(() => void raw(updates), 200).unref();
    else if (updates !== "") setImmediate(() => void raw(updates));
  };
  const app = agent({ name: "test-agent" })
    .onRequest(
      methods.agent.initialize,
      // The library's parser drops the capabilities of drafts.
      (params) => params as { clientCapabilities?: unknown },
      async ({ params }) => {
        clientCapabilities = params.clientCapabilities;
        return initialized();
      },
    )
    .onRequest(methods.agent.authenticate, async ({ params }) => {
      if (params.methodId !== "key") throw RequestError.invalidParams();
      isSignedIn = true;
    })
    .onRequest(methods.agent.session.new, async ({ params }) => {
      needSignIn();
      ({ cwd, mcpServers } = params);
      const sessionId = `session-${process.pid}-${++sessions}`;
      follow(sessionId);
      return { sessionId, ...setupAnswer() };
    })
    .onRequest(methods.agent.session.load, async ({ params, client }) => {
      needSignIn();
      if (has("--fragile")) process.exit(5);
      if (has("--forgetful")) throw RequestError.sessionNotFound(params.sessionId);
      ({ cwd, mcpServers } = params);
      for (const text of ["old ", "words"]) {
        const update = { sessionUpdate: "agent_message_chunk" as const, content: { type: "text" as const, text } };
        await client.notify(methods.client.session.update, { sessionId: params.sessionId, update });
      }
      follow(params.sessionId);
      return setupAnswer();
    })
    .onRequest(methods.agent.session.resume, async ({ params }) => {
      ({ cwd } = params);
      mcpServers = params.mcpServers;
      return setupAnswer();
    })
    .onRequest(
      "session/fork",
      (params) => params as { sessionId: string },
      async ({ params }) => {
        appendFileSync(kept ?? "", `fork ${params.sessionId}\n`);
        return { sessionId: `session-${process.pid}-${++sessions}` };
      },
    )
    .onRequest(methods.agent.session.delete, async ({ params }) => {
      appendFileSync(kept ?? "", `delete ${params.sessionId}\n`);
      return {};
    })
    .onRequest(methods.agent.session.setMode, async ({ params }) => {
      if (params.modeId === "broken") throw new RequestError(-32603, "The mode is broken.");
      if (params.modeId === "deadly") process.exit(1);
      return {};
    })
    .onRequest(methods.agent.session.setConfigOption, async ({ params }) => {
      const { configId, value } = params;
      if (configId === "silent") return {} as never;
      setup.configOptions = (setup.configOptions ?? []).map((option) =>
        option.id === configId && configId !== "fixed" ? ({ ...option, currentValue: value } as SessionConfigOption) : option,
      );
      return { configOptions: setup.configOptions };
    })
    .onRequest(
      "_session/steering",
      (params) => params,
      async () => ({ outcome: "injected" }),
    )
    .onNotification(methods.agent.session.cancel, ({ params }) => cancels.get(params.sessionId)?.abort())
    .onRequest(methods.agent.session.prompt, ({ params, client }) => play(client, params));
  app.connect(ndJsonStream(Writable.toWeb(process.stdout), Readable.toWeb(process.stdin) as ReadableStream<Uint8Array>));
}
