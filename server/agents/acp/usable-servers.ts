import type { InitializeResponse, McpServer } from "@agentclientprotocol/sdk";
import { isRecord } from "../../core/util/is-record.ts";
import { serversOf } from "../mcp/session-servers.ts";
import { type AgentContext, AgentError } from "../runtime/agent-runtime.ts";

/**
 * Returns the MCP servers to pass to an agent. All agents support servers that run as a program, but only some support HTTP or SSE. Omits
 * other servers of an editor, which passes the same ones to every agent, and logs only their names, because the rest may be secret.
 *
 * @throws AgentError if the agent does not support a server that users have set
 */
export function usableServers(
  context: Pick<AgentContext, "provisions" | "mcpServers" | "warn">,
  { agentCapabilities }: InitializeResponse,
): McpServer[] {
  const capabilities: unknown = isRecord(agentCapabilities) ? agentCapabilities["mcpCapabilities"] : undefined;
  return serversOf(context).filter((server) => {
    if (!("type" in server) || (isRecord(capabilities) && capabilities[server.type] === true)) return true;
    if (!context.mcpServers.includes(server)) {
      const message = `The agent does not support the transport ${server.type} of the MCP server ${server.name}. Change or remove the server.`;
      throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
    }
    context.warn("omitted an MCP server that the agent does not support", { name: server.name, transport: server.type });
    return false;
  });
}
