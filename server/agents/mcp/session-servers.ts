import type { McpServer } from "@agentclientprotocol/sdk";
import type { AgentContext } from "../runtime/agent-runtime.ts";

/** Returns all MCP servers of an agent. Those of an editor replace stored ones of the same name. Pure. */
export function sessionMcpServers({ provisions, mcpServers }: Pick<AgentContext, "provisions" | "mcpServers">): McpServer[] {
  const stored = (provisions.mcpServers ?? []).filter(({ name }) => !mcpServers.some((server) => server.name === name));
  return [...stored, ...mcpServers];
}
