import { GatewayError, type NewSession, type Session } from "#sdk";
import { client, may } from "../gateway/client.ts";
import { chosenMcpNames, chosenMcpServers } from "../gateway/mcp-servers.ts";
import { connected } from "../gateway/reconnection.ts";
import { chosenProject, chosenRepository } from "../gateway/repositories.ts";
import { put } from "../gateway/sessions.ts";

/** A session whose first prompt was rejected, and that the person may not delete. The next task uses it. */
let unused: Session | null = null;

/** An error of a first prompt that has certainly not reached the gateway. */
export class NotStarted extends Error {}

/** Agent, settings, MCP servers, repository and project of a new session. */
export type TaskOptions = Pick<
  NewSession,
  "agentType" | "repository" | "source" | "branchHint" | "projectId" | "settings" | "mcpServers" | "mcpServerNames" | "visibility"
>;

/**
 * Creates a session with its first prompt, clears the choices that hold for one task, and returns the session's ID.
 * A prompt that is rejected leaves no session behind.
 *
 * @throws GatewayError
 */
export async function startTask(taskOptions: TaskOptions, sendPrompt: (sessionId: string) => Promise<unknown>): Promise<string> {
  await connected();
  const { agentType, ...options } = taskOptions;
  const isPlain = Object.keys(options).length === 0;
  const session = isPlain && unused !== null && unused.agentType === agentType ? unused : (await client.createSession(taskOptions)).session;
  unused = null;
  const { id: sessionId } = session;
  try {
    await sendPrompt(sessionId);
  } catch (error) {
    // After other errors the agent may be at work.
    if (error instanceof GatewayError || error instanceof NotStarted) {
      if (may("session:delete") || may("session:delete_own")) await client.deleteSession({ sessionId }).catch(() => undefined);
      else if (isPlain) unused = session;
      else if (may("session:archive")) await client.archiveSession({ sessionId }).catch(() => undefined);
    }
    throw error;
  }
  put(session);
  chosenMcpServers.value = {};
  chosenMcpNames.value = [];
  chosenRepository.value = null;
  chosenProject.value = null;
  return sessionId;
}
