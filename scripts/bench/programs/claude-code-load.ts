import { spawn } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { signalGroup } from "../../../server/agents/process/process-group.ts";
import { API_KEY } from "../../verify-agents/model/model-api.ts";
import { ScriptedModel } from "../../verify-agents/model/scripted-model.ts";
import { AGENTS } from "../../verify-agents/rig/agents.ts";
import { isIsolated } from "../../verify-agents/rig/isolation.ts";
import { callRest, GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, progress, report } from "../result.ts";
import { alternate, compare, forAllSystems, type Lineup, type Sample } from "../whole/compare.ts";
import { joinSession } from "../whole/echo-load.ts";
import { type MeasuredGateway, withAndWithoutSandbox } from "../whole/gateway.ts";
import { generateRepository, registerRepository, WARM_UP_BRANCH } from "../whole/repository.ts";
import { rounds, size } from "../whole/settings.ts";
import { BRIEFLY, settle } from "../whole/usage.ts";

/*
 * Measures the time from sending a task to the first text of Claude Code, whose model answers at once. Prints the result of the row.
 */

const FILES = size(5000, 50);
/** Time between the request to prepare a session and its first task, in ms. */
const TYPING_MS = size(4000, 0);
/** Time between the two turns, in ms. */
const READING_MS = size(500, 0);
const TASK = "Say that you are done.";
/** The scripted model's answer. An agent reports some of its errors as text, too. */
const ANSWER = "Done.";
const KEYS = { ANTHROPIC_API_KEY: API_KEY };

/** Runs two turns in a new session. Returns the time until the first text of each, in ms. */
type Conversation = () => Promise<Sample<"first" | "later">>;

interface AcpMessage {
  id?: string;
  result?: { sessionId?: string };
  error?: { message: string };
  params?: { update?: { sessionUpdate: string; content?: { text?: string } } };
}

if (!isIsolated()) throw new Error("Real agents must run without a network. Use npm run bench -- claude-code.");
// Standard input closes when the row is killed. Exiting ends all processes of the namespace.
process.stdin.once("end", () => process.exit(1)).resume();

const { entry } = AGENTS.claude((await ScriptedModel.start()).url);
const figures = await inTemporaryFolder(async (folder) => {
  const [origin, home] = [join(folder, "origin"), join(folder, "home")];
  await Promise.all([generateRepository(origin, FILES), mkdir(home)]);
  return withAndWithoutSandbox(entry, (gateways) => measure(gateways, origin, home), KEYS);
});
report({ row: "claude-code", figures });
process.exit(0);

async function measure(gateways: Lineup<MeasuredGateway>, origin: string, home: string): Promise<Figure[]> {
  const direct = () => talkDirectly(origin, home);
  progress("warming up");
  const [[own, ofBaseline, inSandbox]] = await Promise.all([
    forAllSystems(gateways, (gateway) => conversationsOn(gateway, origin)),
    direct(),
  ]);
  progress("conversations");
  const conversations = [direct, own?.prepared, own?.plain, ofBaseline?.plain, inSandbox?.prepared];
  const [alone, prepared, plain, baseline, sandboxed] = await alternate(rounds(2), conversations, (converse) => converse());
  const beside = { name: "agent alone" };
  const first = { key: "first", unit: "ms", beside: { ...beside, maxRatio: 1.1 } } as const;
  const later = { key: "later", name: "the same in a later turn", unit: "ms", beside } as const;
  const figures = [
    ...compare([prepared, baseline, alone], [{ ...first, name: "Send to first text, wall time" }]),
    ...compare([plain, baseline, alone], [{ ...first, name: "the same without preparation", beside }, later]),
  ];
  if (sandboxed === undefined) return figures;
  return [...figures, ...compare([sandboxed, baseline, alone], [{ ...first, name: "in a sandbox: Send to first text, wall time" }, later])];
}

/** Returns the conversations of a gateway, after a first one, which pays for the mirror and the start of the agent host. */
async function conversationsOn({ pid, port }: MeasuredGateway, origin: string): Promise<Record<"plain" | "prepared", Conversation>> {
  const source = await registerRepository(port, origin);
  const client = await GatewayClient.connect(port);
  const firstText = async (sessionId: string, began: number) => {
    const text = client.event("text_delta").then(({ text }) => timeOfAnswer(text, began));
    return (await Promise.all([text, client.runTurn(sessionId, TASK)]))[0];
  };
  const plain = async (from = source) => {
    const began = performance.now();
    const { sessionId } = await joinSession(client, await client.createSession("measured", from));
    const first = await firstText(sessionId, began);
    await sleep(READING_MS);
    const later = await firstText(sessionId, performance.now());
    await client.request({ type: "delete_session", sessionId });
    await settle(pid, BRIEFLY);
    return { first, later };
  };
  const prepared = async () => {
    await callRest(port, "PUT", "/prepared-session", { agentType: "measured", source });
    await sleep(TYPING_MS);
    return plain();
  };
  await plain({ ...source, ref: WARM_UP_BRANCH });
  return { plain, prepared };
}

/** Starts the agent in a checkout that exists, as an editor does. */
async function talkDirectly(cwd: string, home: string): ReturnType<Conversation> {
  const env = { PATH: process.env["PATH"], HOME: home, ...KEYS, ...entry.env };
  const began = performance.now();
  const agent = spawn(entry.command, entry.args ?? [], { cwd, env, stdio: ["pipe", "pipe", "ignore"], detached: true });
  const lines = createInterface({ input: agent.stdout })[Symbol.asyncIterator]();
  /** Returns the result of a request, and the time from `since` until the first text before it. */
  const call = async (method: string, params: object, since = began) => {
    agent.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", id: method, method, params })}\n`);
    let time: number | undefined;
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      const { id, result, error, params: { update } = {} } = JSON.parse(line.value) as AcpMessage;
      if (error !== undefined) throw new Error(`${method}: ${error.message}`);
      if (update?.sessionUpdate === "agent_message_chunk") time ??= timeOfAnswer(update.content?.text, since);
      if (id === method) return { ...result, time: time ?? Number.NaN };
    }
    throw new Error(`The agent exited during ${method}.`);
  };
  await call("initialize", { protocolVersion: 1, clientCapabilities: {} });
  const { sessionId } = await call("session/new", { cwd, mcpServers: [] });
  const firstText = async (since: number) =>
    (await call("session/prompt", { sessionId, prompt: [{ type: "text", text: TASK }] }, since)).time;
  const first = await firstText(began);
  await sleep(READING_MS);
  const later = await firstText(performance.now());
  signalGroup(Number(agent.pid), "SIGKILL");
  return { first, later };
}

/** @throws Error if the text is not the model's */
function timeOfAnswer(text: unknown, began: number): number {
  if (!text || !ANSWER.startsWith(String(text))) throw new Error(`Claude Code answered "${text}" instead of "${ANSWER}"`);
  return performance.now() - began;
}
