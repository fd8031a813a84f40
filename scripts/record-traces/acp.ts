import { type ClientContext, client, methods, type RequestPermissionResponse } from "@agentclientprotocol/sdk";
import { createWebSocketStream } from "@agentclientprotocol/sdk/experimental/ws-client";
import type { Observed } from "../../conformance/record/relay/recording.ts";
import { valueAt } from "../../conformance/trace/match.ts";
import type { Rig } from "../verify-agents/rig/rig.ts";
import { asPlayback, commandPrompt, failingPrompt, plainPrompt } from "./agents.ts";
import { type Conversation, packageName, rejection, withoutFolder, withReceivedFields } from "./conversation.ts";

const { authenticate, initialize, logout, session } = methods.agent;
const FOLDER = { cwd: "/project", mcpServers: [] };
const SDK = packageName("node_modules/@agentclientprotocol/sdk");

/** Updates with the conversation. The others depend on the agent, and on how fast it starts. */
const CONTENT: readonly unknown[] = ["user_message_chunk", "agent_message_chunk", "tool_call"];
/** Fields that are the same for a real agent and for its playback. */
const TURN_FIELDS = ["protocolVersion", "sessionId", "sessionUpdate", "toolCallId", "text", "optionId", "stopReason", "code"];

/** Conversations of the official TypeScript SDK of the Agent Client Protocol. */
export const ACP_CONVERSATIONS: readonly Conversation[] = [
  {
    id: "acp/recorded/title",
    trace: "An ACP client creates a session, and gives it a title.",
    covers: ["ACP-SESSION-4"],
    run: (url) =>
      withEditor(url, async (agent) => {
        const { sessionId } = await agent.request(session.new, { ...FOLDER, _meta: { agentType: "echo" } });
        await agent.request(session.setTitle, { sessionId, title: "Fix the login" });
      }),
    adapt: withoutFolder,
  },
  {
    id: "acp/recorded/sessions",
    trace: "An ACP client authenticates, changes the settings of a session, closes, resumes and deletes it, and logs out.",
    covers: ["ACP-SESSION-3", "ACP-AUTH-1"],
    authenticates: true,
    run: (url, { token }) =>
      withEditor(url, async (agent) => {
        await agent.request(authenticate, { methodId: "token", _meta: { token: await token("owner") } });
        const { sessionId } = await agent.request(session.new, { ...FOLDER, _meta: { agentType: "coding-agent", name: "Settings" } });
        await agent.request(session.setMode, { sessionId, modeId: "auto" });
        await agent.request(session.setConfigOption, { sessionId, configId: "greeting", value: "good-day" });
        await agent.request(session.close, { sessionId });
        await agent.request(session.list, {});
        await agent.request(session.resume, { ...FOLDER, sessionId });
        await agent.request(session.delete, { sessionId });
        await rejection(agent.request(session.load, { ...FOLDER, sessionId }));
        await agent.request(logout, {});
        await rejection(agent.request(session.list, {}));
      }),
    adapt: (observed) => essentialFrames(observed, ["protocolVersion", "sessionId", "currentModeId", "currentValue", "resume", "code"]),
    isOrdered: true,
  },
  {
    id: "acp/recorded/load",
    trace: "Claude Code runs a command for an ACP client. A second client loads the session, and continues it.",
    covers: ["ACP-SESSION-2", "ACP-PROMPT-1"],
    ...withAgent("claude", async (url, rig) => {
      let sessionId = "";
      await withEditor(url, async (agent) => {
        sessionId = await createSession(agent, rig);
        await prompt(agent, sessionId, commandPrompt(rig));
      });
      return withEditor(url, async (agent) => {
        await agent.request(session.load, { ...FOLDER, sessionId });
        await prompt(agent, sessionId, plainPrompt(rig));
      });
    }),
  },
  {
    id: "acp/recorded/cancel",
    trace: "An ACP client cancels a turn in which Codex waits for a permission. The next turn completes.",
    covers: ["ACP-CANCEL-1", "ACP-PROMPT-1"],
    ...withAgent("codex", (url, rig) => {
      const [asked, answer] = [Promise.withResolvers<void>(), Promise.withResolvers<RequestPermissionResponse>()];
      const decide = () => {
        asked.resolve();
        return answer.promise;
      };
      const use = async (agent: ClientContext) => {
        const sessionId = await createSession(agent, rig);
        const turn = prompt(agent, sessionId, commandPrompt(rig));
        await Promise.race([asked.promise, turn]);
        await agent.notify(session.cancel, { sessionId });
        // An earlier answer would end the playback, even if the server ignored the cancellation.
        await turn;
        answer.resolve({ outcome: { outcome: "cancelled" } });
        await prompt(agent, sessionId, plainPrompt(rig));
      };
      return withEditor(url, use, decide);
    }),
  },
  {
    id: "acp/recorded/failure",
    trace: "The prompt of an ACP client fails, because the model rejects the requests of Claude Code. The next turn completes.",
    covers: ["ACP-PROMPT-1"],
    ...withAgent("claude", (url, rig) =>
      withEditor(url, async (agent) => {
        const sessionId = await createSession(agent, rig);
        await rejection(prompt(agent, sessionId, failingPrompt(rig)));
        await prompt(agent, sessionId, plainPrompt(rig));
      }),
    ),
  },
];

/** Connects for the duration of `use`. @param decide answers requests for permission; by default each is allowed once */
async function withEditor(
  url: string,
  use: (agent: ClientContext) => Promise<void>,
  decide?: () => Promise<RequestPermissionResponse>,
): Promise<string> {
  const connection = client({ name: "recorder" })
    .onNotification(methods.client.session.update, () => undefined)
    .onRequest(methods.client.session.requestPermission, ({ params }) => {
      const optionId = params.options.find(({ kind }) => kind === "allow_once")?.optionId ?? "";
      return decide?.() ?? { outcome: { outcome: "selected", optionId } };
    })
    .connect(createWebSocketStream(`${url.replace(/^http/, "ws")}/acp`));
  await connection.agent.request(initialize, { protocolVersion: 1 });
  await use(connection.agent).finally(() => connection.close());
  return SDK;
}

function withAgent(
  agent: NonNullable<Conversation["agent"]>,
  run: (url: string, rig: Rig) => Promise<string>,
): Pick<Conversation, "agent" | "run" | "adapt" | "isOrdered"> {
  return {
    agent,
    run: (url, { rig }) => run(url, rig),
    adapt: (observed, rig) => essentialFrames(asPlayback(observed, rig), TURN_FIELDS),
    isOrdered: true,
  };
}

/** Creates a session in which the real agent asks for permission. */
async function createSession(agent: ClientContext, rig: Rig): Promise<string> {
  const { sessionId } = await agent.request(session.new, { ...FOLDER, _meta: { agentType: rig.agent, name: "Editor" } });
  // This bypasses the recorder, since the test agent has no modes.
  if (rig.askingMode !== undefined) await rig.client.setMode({ sessionId, modeId: rig.askingMode });
  return sessionId;
}

function prompt(agent: ClientContext, sessionId: string, text: string): Promise<unknown> {
  return agent.request(session.prompt, { sessionId, prompt: [{ type: "text", text }] });
}

/** Keeps the named fields of responses, of the server's requests, and of the updates with the conversation. */
function essentialFrames(observed: readonly Observed[], fields: readonly string[]): Observed[] {
  const kept = observed.filter((one) => {
    if (one.kind !== "received" || valueAt(one.frame, "/id") !== undefined) return true;
    const update = valueAt(one.frame, "/params/update");
    return CONTENT.includes(valueAt(update, "/sessionUpdate")) && valueAt(update, "/_meta/notice") === undefined;
  });
  return withReceivedFields(kept, fields);
}
