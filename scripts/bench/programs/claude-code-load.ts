import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import type { SourceReference } from "../../../generated/gateway/types.ts";
import { signalGroup } from "../../../server/agents/process/process-group.ts";
import { API_KEY } from "../../verify-agents/model/model-api.ts";
import { ScriptedModel } from "../../verify-agents/model/scripted-model.ts";
import { AGENTS } from "../../verify-agents/rig/agents.ts";
import { callRest, GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder } from "../processes.ts";
import { ANSWER, TASK } from "../products/product.ts";
import { type Figure, progress, type Reference, report } from "../result.ts";
import { alternate, compare, forAllSystems, type Lineup, type Sample } from "../whole/compare.ts";
import { joinSession } from "../whole/echo-load.ts";
import { type MeasuredGateway, withAndWithoutSandbox } from "../whole/gateway.ts";
import { CLAUDE, enterIsolation } from "../whole/isolated.ts";
import { registerProject, timeInstallation } from "../whole/project.ts";
import { generateRepository, registerRepository, WARM_UP_BRANCH } from "../whole/repository.ts";
import { rounds, size } from "../whole/settings.ts";
import { BRIEFLY, settle } from "../whole/usage.ts";

/*
 * Measures the time from sending a task to the first text of Claude Code, whose model answers at once: through gateways, with the
 * agent's own command, and through its ACP adapter without a gateway. Prints the result of the row.
 */

/** Folder of the project with dependencies. */
const PROJECT = String(process.argv[2]);
/** Runs for every session, because the gateway saves only the result of a plain installation. */
const UNSAVED_SETUP = "npm ci && echo Installed";
const FILES = size(5000, 50);
/** Time between the request to prepare a session and its first task, in ms. */
const TYPING_MS = size(4000, 0);
/** Time between the two turns, in ms. */
const READING_MS = size(500, 0);
const KEYS = { ANTHROPIC_API_KEY: API_KEY };
/** Arguments with which `claude -p` prints text as it arrives, and accepts further turns. */
const STREAMING = ["--input-format", "stream-json", "--output-format", "stream-json", "--include-partial-messages", "--verbose"];

/** Runs two turns in a new session. Returns the time until the first text of each, in ms. */
type Conversation = () => Promise<Sample<"first" | "later">>;

interface AcpMessage {
  id?: string;
  result?: { sessionId?: string };
  error?: { message: string };
  params?: { update?: { sessionUpdate: string; content?: { text?: string } } };
}

/** A line of the output of `claude -p`. */
interface PrintedMessage {
  type: string;
  is_error?: boolean;
  result?: string;
  event?: { delta?: { type?: string; text?: string } };
}

/** A program that reads and writes lines of JSON. */
interface JsonProgram<Message> {
  send(message: object): void;
  /** @throws Error if the program has exited */
  receive(): Promise<Message>;
  kill(): Promise<void>;
}

await enterIsolation();
const { entry } = AGENTS.claude((await ScriptedModel.start()).url);
const figures = await inTemporaryFolder(async (folder) => {
  const [origin, home] = [join(folder, "origin"), join(folder, "home")];
  await Promise.all([generateRepository(origin, FILES), mkdir(home)]);
  const measureAll = async (gateways: Lineup<MeasuredGateway>) => [
    ...(await measure(gateways, origin, home)),
    ...(gateways[0] === undefined ? [] : await measureWithSetup(gateways[0], home)),
  ];
  return withAndWithoutSandbox(entry, measureAll, { environment: KEYS });
});
report({ row: "claude-code", figures });
process.exit(0);

async function measure(gateways: Lineup<MeasuredGateway>, origin: string, home: string): Promise<Figure[]> {
  const command = () => talkToCommand(origin, home, 0);
  const earlyCommand = () => talkToCommand(origin, home, TYPING_MS);
  const adapter = () => talkToAdapter(origin, home);
  progress("warming up");
  const [[own, ofBaseline, inSandbox]] = await Promise.all([
    forAllSystems(gateways, (gateway) => conversationsOn(gateway, origin)),
    command().then(adapter),
  ]);
  progress("conversations");
  const [atSend, prepared, ofBaselinePrepared, early, plain, adapted, baseline, sandboxed] = await alternate(
    rounds(),
    [command, own?.prepared, ofBaseline?.prepared, earlyCommand, own?.plain, adapter, ofBaseline?.plain, inSandbox?.prepared],
    (converse) => converse(),
  );
  const target = { name: "`claude -p`", maxRatio: 1.5 };
  const first = (name: string, ...beside: Omit<Reference, "value">[]) => ({ key: "first", name, unit: "ms", beside }) as const;
  const later = { ...first("later turn", target, { name: "ACP adapter" }), key: "later" } as const;
  const figures = [
    ...compare(
      [prepared, ofBaselinePrepared, atSend, early],
      [first("prepared session: Send to first text, wall time", target, { name: "started early" })],
    ),
    ...compare([plain, baseline, atSend, adapted], [first("without preparation", { name: target.name }, { name: "ACP adapter" }), later]),
  ];
  if (sandboxed === undefined) return figures;
  const inSandboxMetrics = [first("in a sandbox: prepared session", target), { ...later, name: "in a sandbox: later turn" }];
  return [...figures, ...compare([sandboxed, undefined, atSend], inSandboxMetrics)];
}

/** Measures sessions on the project with dependencies, whose task takes as long to type as `npm ci` takes to run. */
async function measureWithSetup(gateway: MeasuredGateway, home: string): Promise<Figure[]> {
  progress("conversations with a set-up");
  const [source, installationMs] = [await registerProject(gateway.port, PROJECT), await timeInstallation(PROJECT)];
  const withSetup = (setupCommand: string, typingMs: number) => async () => {
    await callRest(gateway.port, "PATCH", `/repositories/${source.repositoryId}`, { setupCommand });
    return talkToGateway(gateway, source, typingMs);
  };
  await talkToGateway(gateway, source);
  const [command, saved, unsaved, longer] = await alternate(
    rounds(),
    [
      () => talkToCommand(PROJECT, home, 0),
      withSetup("npm ci", installationMs),
      withSetup(UNSAVED_SETUP, installationMs),
      withSetup(UNSAVED_SETUP, installationMs + TYPING_MS),
    ],
    (converse) => converse(),
  );
  const beside = [{ name: "`claude -p`", value: command?.first ?? null, maxRatio: 1.5 }];
  return [
    { name: "with dependencies, after typing for as long as `npm ci` takes", value: saved?.first ?? null, unit: "ms", beside },
    { name: "the same without a saved set-up", value: unsaved?.first ?? null, unit: "ms", beside },
    { name: `and after typing for ${TYPING_MS / 1000} s more`, value: longer?.first ?? null, unit: "ms", beside },
  ];
}

/** Returns the conversations of a gateway, after a first one, which pays for the mirror and the start of the agent host. */
async function conversationsOn(gateway: MeasuredGateway, origin: string): Promise<Record<"plain" | "prepared", Conversation>> {
  const source = await registerRepository(gateway.port, origin);
  await talkToGateway(gateway, { ...source, ref: WARM_UP_BRANCH });
  return { plain: () => talkToGateway(gateway, source), prepared: () => talkToGateway(gateway, source, TYPING_MS) };
}

/** @param typingMs time between the request to prepare the session and its first task. Without it, the session is not prepared. */
async function talkToGateway({ pid, port }: MeasuredGateway, source: SourceReference, typingMs?: number): ReturnType<Conversation> {
  const client = await GatewayClient.connect(port);
  if (typingMs !== undefined) {
    await callRest(port, "PUT", "/prepared-session", { agentType: "measured", source, prepareSetup: true });
    await sleep(typingMs);
  }
  const began = performance.now();
  const { sessionId } = await joinSession(client, await client.createSession("measured", source));
  const firstText = async (since: number) => {
    const text = client.event("text_delta").then(({ text }) => timeOfAnswer(text, since));
    return (await Promise.all([text, client.runTurn(sessionId, TASK)]))[0];
  };
  const first = await firstText(began);
  await sleep(READING_MS);
  const later = await firstText(performance.now());
  await client.request({ type: "delete_session", sessionId });
  client.close();
  await settle(pid, BRIEFLY);
  return { first, later };
}

/**
 * Runs `claude -p` in a checkout that exists, without an adapter or a gateway.
 *
 * @param leadMs time between its start and the first task. With 0, its start is part of the measured time.
 */
async function talkToCommand(cwd: string, home: string, leadMs: number): ReturnType<Conversation> {
  const started = performance.now();
  const claude = startProgram<PrintedMessage>(CLAUDE, ["-p", ...STREAMING], cwd, home);
  const firstText = async (since: number) => {
    claude.send({ type: "user", message: { role: "user", content: TASK } });
    let time: number | undefined;
    for (;;) {
      const { type, is_error: isError, result, event: { delta } = {} } = await claude.receive();
      if (isError) throw new Error(`claude -p failed: ${result}`);
      if (delta?.type === "text_delta") time ??= timeOfAnswer(delta.text, since);
      if (type === "result") return time ?? Number.NaN;
    }
  };
  await sleep(leadMs);
  const first = await firstText(leadMs === 0 ? started : performance.now());
  await sleep(READING_MS);
  const later = await firstText(performance.now());
  await claude.kill();
  return { first, later };
}

/** Starts the ACP adapter in a checkout that exists, as an editor does. The adapter starts Claude Code. */
async function talkToAdapter(cwd: string, home: string): ReturnType<Conversation> {
  const began = performance.now();
  const adapter = startProgram<AcpMessage>(entry.command, entry.args ?? [], cwd, home);
  /** Returns the result of a request, and the time from `since` until the first text before it. */
  const call = async (method: string, params: object, since = began) => {
    adapter.send({ jsonrpc: "2.0", id: method, method, params });
    let time: number | undefined;
    for (;;) {
      const { id, result, error, params: { update } = {} } = await adapter.receive();
      if (error !== undefined) throw new Error(`${method}: ${error.message}`);
      if (update?.sessionUpdate === "agent_message_chunk") time ??= timeOfAnswer(update.content?.text, since);
      if (id === method) return { ...result, time: time ?? Number.NaN };
    }
  };
  await call("initialize", { protocolVersion: 1, clientCapabilities: {} });
  const { sessionId } = await call("session/new", { cwd, mcpServers: [] });
  const firstText = async (since: number) =>
    (await call("session/prompt", { sessionId, prompt: [{ type: "text", text: TASK }] }, since)).time;
  const first = await firstText(began);
  await sleep(READING_MS);
  const later = await firstText(performance.now());
  await adapter.kill();
  return { first, later };
}

/** Starts a program with the variables that the gateways give the agent. */
function startProgram<Message>(command: string, args: readonly string[], cwd: string, home: string): JsonProgram<Message> {
  const env = { PATH: process.env["PATH"], HOME: home, ...KEYS, ...entry.env };
  const child = spawn(command, args, { cwd, env, stdio: ["pipe", "pipe", "ignore"], detached: true });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    send: (message) => child.stdin.write(`${JSON.stringify(message)}\n`),
    async receive() {
      const line = await lines.next();
      if (line.done) throw new Error(`${command} exited before it answered.`);
      return JSON.parse(line.value) as Message;
    },
    async kill() {
      signalGroup(Number(child.pid), "SIGKILL");
      await once(child, "exit");
    },
  };
}

/** @throws Error if the text is not the model's */
function timeOfAnswer(text: unknown, began: number): number {
  if (!text || !ANSWER.startsWith(String(text))) throw new Error(`Claude Code answered "${text}" instead of "${ANSWER}"`);
  return performance.now() - began;
}
