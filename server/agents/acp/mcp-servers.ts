import type { InitializeResponse, McpServer } from "@agentclientprotocol/sdk";
import { isRecord } from "../../core/util/is-record.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";

/**
 * Returns the MCP servers that an agent can use. All agents support servers that run as a program, but only some support
 * HTTP or SSE. Logs the others by name only, because addresses and headers may contain secrets.
 */
export function usableServers(
  servers: readonly McpServer[],
  { agentCapabilities }: InitializeResponse,
  warn: AgentContext["warn"],
): McpServer[] {
  const capabilities: unknown = isRecord(agentCapabilities) ? agentCapabilities["mcpCapabilities"] : undefined;
  const speaks = (transport: "http" | "sse") => isRecord(capabilities) && capabilities[transport] === true;
  return servers.filter((server) => {
    if (!("type" in server) || speaks(server.type)) return true;
    warn("omitted an MCP server that the agent does not support", { name: server.name, transport: server.type });
    return false;
  });
}
