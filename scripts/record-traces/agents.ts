import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DiminuendoClient } from "../../clients/typescript/src/index.ts";
import type { Observed } from "../../conformance/record/relay/recording.ts";
import type { Rig } from "../verify-agents/rig/rig.ts";
import { withTypeScript } from "./clients.ts";
import { type Conversation, packageName, withFields } from "./conversation.ts";

/** Updates with the work of a turn. Others, such as lists of commands, contain the vendor's texts. */
const UPDATES = ["agent_message_chunk", "agent_thought_chunk", "tool_call", "tool_call_update", "usage_update"];

const PROGRAMS = {
  claude: { title: "Claude Code", adapter: "claude-agent-acp" },
  codex: { title: "Codex", adapter: "codex-acp" },
};
/** A real agent that can be recorded. */
type AgentName = NonNullable<Conversation["agent"]>;

/** Returns the name of an agent, with the version of its adapter. */
export function agentTitle(agent: AgentName): string {
  const { title, adapter } = PROGRAMS[agent];
  return `${title} (${packageName(`scripts/verify-agents/programs/node_modules/@agentclientprotocol/${adapter}`)})`;
}

/** Returns the conversations of the TypeScript SDK with a real agent. */
export function agentConversations(agent: AgentName): Conversation[] {
  const { title } = PROGRAMS[agent];
  return [
    {
      id: `core/recorded/${agent}`,
      trace: `${title} is the echo agent for a client that misses a turn and resumes.`,
      covers: ["WS-TURN-2", "WS-TURN-11", "WS-JOIN-2"],
      agent,
      isPortable: true,
      run: (url, { rig }) => withTypeScript(url, agent, (text) => repeatedPrompt(rig, text)),
      adapt: asEcho,
    },
    {
      id: `gateway/recorded/${agent}`,
      trace: `${title} thinks, and asks to run three commands: one is allowed, one rejected, and the last turn is stopped.`,
      covers: ["WS-ASK-1", "WS-AGENT-2", "WS-AGENT-3", "WS-STOP-TURN-1"],
      agent,
      isPortable: true,
      run: (url, { rig }) => askForPermissions(url, rig),
      adapt: asPlayback,
    },
  ];
}

/** Replaces a real agent that has repeated its prompts by the echo agent. */
export function asEcho(observed: readonly Observed[], { agent }: Rig): Observed[] {
  return withFields(observed, (name, value) => (name === "agentType" && value === agent ? "echo" : value)).map((one) =>
    one.kind === "request" ? { ...one, path: one.path.replace(`agentType=${agent}`, "agentType=echo") } : one,
  );
}

/** Replaces a real agent by the test agent, and each prompt by the messages with which the real one has answered. */
export function asPlayback(observed: readonly Observed[], rig: Rig): Observed[] {
  return withFields(observed, (name, value, { type = "run_turn" }) => {
    if (name === "agentType" && value === rig.agent) return "scripted";
    // In the Agent Client Protocol, a prompt is a block of the type `text`.
    const isPrompt = name === "text" && (type === "run_turn" || type === "text");
    return isPrompt && String(value).includes("[script-") ? playback(rig, String(value)) : value;
  });
}

/** Returns a prompt for which the agent asks to run a command. */
export function commandPrompt({ model }: Rig, text = "Create a file", run = "git init -q new"): string {
  return `${text} ${model.script([{ run, leavesSandbox: true }, { say: "Finished." }])}`;
}

/** Returns a prompt for which the agent asks to write `notes.txt`. */
export function writingPrompt(rig: Rig): string {
  return commandPrompt(rig, "write notes.txt one", "printf one > notes.txt");
}

/** Returns a prompt that the agent answers without tools. */
export function plainPrompt({ model }: Rig): string {
  return `Continue ${model.script([{ say: "Continued." }])}`;
}

/** Returns a prompt whose requests the model rejects, however often the agent repeats them. */
export function failingPrompt({ model }: Rig): string {
  return `Fail ${model.scriptByRequest(() => ({ fail: "The request is invalid." }))}`;
}

/** Returns a prompt that the model repeats, including the marker of its script. */
export function repeatedPrompt({ model }: Rig, text: string): string {
  const step = { say: "" };
  step.say = `${text} ${model.script([step])}`;
  return step.say;
}

async function askForPermissions(url: string, { agent, askingMode, model }: Rig): Promise<string> {
  const client = new DiminuendoClient({ url });
  await client.connect();
  const sessionId = (await client.createSession({ agentType: agent })).session.id;
  const session = await client.join(sessionId, { afterSeq: 0 });
  if (askingMode !== undefined) await client.setMode({ sessionId, modeId: askingMode });
  for (const choice of ["allow_once", "reject_once", "stop"]) {
    const marker = model.script([
      { run: `touch ${choice}.txt`, leavesSandbox: true },
      { think: "That was all.", say: "Finished." },
    ]);
    let hasAsked = false;
    for await (const event of await session.runTurn(`Create a file ${marker}`)) {
      if (event.type !== "permission_requested") continue;
      hasAsked = true;
      const optionId = event.options.find(({ kind }) => kind === choice)?.optionId;
      await (optionId === undefined ? client.stopTurn({ sessionId }) : session.answer(event.requestId, { optionId }));
    }
    if (!hasAsked) throw new Error("The agent did not ask for permission.");
  }
  client.close();
  return packageName("clients/typescript");
}

/** Runs a turn that fails, and one that completes. */
export async function failAndContinue(url: string, rig: Rig): Promise<string> {
  const client = new DiminuendoClient({ url });
  await client.connect();
  const session = await client.join((await client.createSession({ agentType: rig.agent })).session.id, { afterSeq: 0 });
  const failed = await (await session.runTurn(failingPrompt(rig))).ended;
  await (await session.runTurn(plainPrompt(rig))).ended;
  client.close();
  if (failed.type !== "turn_error") throw new Error("The turn did not fail.");
  return packageName("clients/typescript");
}

/** Returns commands with which the test agent sends what the real one has sent for a prompt. */
function playback({ gateway }: Rig, prompt: string): string {
  const lines = readFileSync(join(gateway.dataDir, "../home/messages.log"), "utf8").trim().split("\n");
  const [request = "", ...rest] = lines.slice(lines.findIndex((line) => line.includes('"session/prompt"') && line.includes(prompt)));
  const promptId: unknown = JSON.parse(request.slice(2)).id;
  // Messages change no files, so the test agent itself performs a prompt such as `write a.txt one`.
  const commands: string[] = [...(prompt.match(/^write \S+ \S+/) ?? [])];
  for (const line of rest.filter((one) => one.startsWith("<"))) {
    const text = line.slice(2).replaceAll(/[^"\s'`]*\/sessions\/[\w-]+\/workspace/g, "{folder}");
    const { id, method, params: { sessionId: _own, ...params } = {}, result, error } = JSON.parse(text);
    // In a replay, the reset of a usage limit would be in the past.
    delete error?.data?.resetsAt;
    if (method === undefined && id === promptId) return [...commands, `acp ${JSON.stringify({ result, error })}`].join("\n");
    if (method === "session/request_permission" || UPDATES.includes(params.update?.sessionUpdate)) {
      commands.push(`acp ${JSON.stringify({ method, params }, params.update?.status === "failed" ? withoutOutput : undefined)}`);
    }
  }
  throw new Error(`The agent did not answer "${prompt}".`);
}

/** The output of a rejected tool call is the vendor's instruction to its model. */
function withoutOutput(name: string, value: unknown): unknown {
  return typeof value === "string" && (name === "rawOutput" || name === "text") ? "(omitted)" : value;
}
