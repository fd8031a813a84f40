import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, callForResult, verify } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";

/** Version of the Agent Client Protocol. */
const PROTOCOL_VERSION = 1;

/** Opens and initializes a connection to `/acp`. */
export async function openAcp(context: CheckContext, rule: string, as = "owner", clientCapabilities: JsonObject = {}): Promise<Connection> {
  const connection = await context.open({ path: "/acp", as }, rule);
  await callForResult(connection, "initialize", { protocolVersion: PROTOCOL_VERSION, clientCapabilities }, rule);
  return connection;
}

/** Creates a session for an agent, and resolves with its id. @throws RuleBroken */
export async function newSession(connection: Connection, agentType: string, rule: string): Promise<string> {
  const params = { cwd: "/x", mcpServers: [], _meta: { agentType, name: "Named" } };
  const { sessionId } = await callForResult(connection, "session/new", params, rule);
  verify(typeof sessionId === "string", rule, "The new session has no id.", sessionId);
  return sessionId;
}

/** Returns a prompt with this text. */
export function textPrompt(text: string): Json {
  return [{ type: "text", text }];
}
