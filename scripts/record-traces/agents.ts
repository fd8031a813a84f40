import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DiminuendoClient } from "../../clients/typescript/src/index.ts";
import type { AgentName } from "../verify-agents/rig/agents.ts";
import type { Rig } from "../verify-agents/rig/rig.ts";
import { withTypeScript } from "./clients.ts";
import { type Conversation, packageName, withFields } from "./conversation.ts";

/** Updates with the work of a turn. Others, such as lists of commands, contain the vendor's texts. */
const UPDATES = ["agent_message_chunk", "agent_thought_chunk", "tool_call", "tool_call_update", "usage_update"];

/** Returns the conversations with a real agent. @param adapter its package */
export function agentConversations(agent: AgentName, title: string, adapter: string): Conversation[] {
  const programs = (client: string) =>
    `${title} (${packageName(`scripts/verify-agents/programs/node_modules/${adapter}`)}) with a scripted model, and ${client}`;
  return [
    {
      id: `core-v1/recorded/${agent}`,
      trace: `${title} is the echo agent for a client that misses a turn and resumes.`,
      covers: ["WS-TURN-2", "WS-TURN-11", "WS-JOIN-2"],
      agent,
      isPortable: true,
      run: async (url, rig) => programs(await withTypeScript(url, agent, (text) => repeatedPrompt(rig, text))),
      adapt: (observed) => withFields(observed, (name, value) => (name === "agentType" ? "echo" : value)),
    },
    {
      id: `gateway-v1/recorded/${agent}`,
      trace: `${title} thinks, and asks to run three commands: one is allowed, one rejected, and the last turn is stopped.`,
      covers: ["WS-ASK-1", "WS-AGENT-2", "WS-AGENT-3", "WS-STOP-TURN-1"],
      agent,
      isPortable: true,
      run: async (url, rig) => programs(await askForPermissions(url, rig)),
      adapt: (observed, rig) =>
        withFields(observed, (name, value, { type }) => {
          if (name === "agentType") return "scripted";
          return name === "text" && type === "run_turn" ? playback(rig, String(value)) : value;
        }),
    },
  ];
}

/** Returns a prompt that the model repeats, including the marker of its script. */
function repeatedPrompt({ model }: Rig, text: string): string {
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

/** Returns commands with which the test agent sends what the real one has sent for a prompt. */
function playback({ gateway }: Rig, prompt: string): string {
  const lines = readFileSync(join(gateway.dataDir, "../home/messages.log"), "utf8").trim().split("\n");
  const [request = "", ...rest] = lines.slice(lines.findIndex((line) => line.includes('"session/prompt"') && line.includes(prompt)));
  const promptId: unknown = JSON.parse(request.slice(2)).id;
  const commands: string[] = [];
  for (const line of rest.filter((one) => one.startsWith("<"))) {
    const text = line.slice(2).replaceAll(/[^"\s'`]*\/sessions\/[\w-]+\/workspace/g, "{folder}");
    const { id, method, params: { sessionId: _own, ...params } = {}, result } = JSON.parse(text);
    if (method === undefined && id === promptId) return [...commands, `acp ${JSON.stringify({ result })}`].join("\n");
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
