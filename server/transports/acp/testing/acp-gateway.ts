import { methods, type PromptResponse } from "@agentclientprotocol/sdk";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { type SharedGatewayOptions, useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { OfficialClient, type OfficialClientOptions } from "./official-client.ts";

/** Folder of a client, for tests in which it does not matter. */
export const CWD = "/home/someone/project";

/**
 * Opens a new session.
 *
 * @param agentType defaults to the default agent type
 */
export async function openSession(editor: OfficialClient, agentType?: string): Promise<string> {
  const _meta = agentType === undefined ? {} : { _meta: { agentType } };
  return (await editor.agent.request(methods.agent.session.new, { cwd: CWD, mcpServers: [], ..._meta })).sessionId;
}

/** Runs a turn. Resolves when it has ended. */
export function prompt(editor: OfficialClient, sessionId: string, text: string, meta?: Record<string, unknown>): Promise<PromptResponse> {
  const _meta = meta === undefined ? {} : { _meta: meta };
  return editor.agent.request(methods.agent.session.prompt, { sessionId, prompt: [{ type: "text", text }], ..._meta });
}

/** Returns a gateway with the agent type `scripted`, and an editor with a session of it. */
export async function scriptedSession(
  options: OfficialClientOptions = {},
  gatewayOptions: SharedGatewayOptions = {},
): Promise<{ agents: ScriptedAgents; gateway: TestGateway; editor: OfficialClient; sessionId: string }> {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ ...gatewayOptions, catalogue: agents.catalogue });
  const editor = await OfficialClient.connect(gateway.url, options);
  return { agents, gateway, editor, sessionId: await openSession(editor, "scripted") };
}

/** Returns the error of a call that must fail. */
export async function refusal(call: Promise<unknown>): Promise<{ code: number; name: string; data: Record<string, unknown> }> {
  try {
    await call;
  } catch (error) {
    const { code, data } = error as { code: number; data?: { code?: string } };
    return { code, name: data?.code ?? "", data: { ...data } };
  }
  throw new Error("The call was not refused.");
}
