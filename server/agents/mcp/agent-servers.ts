import { resolve } from "node:path";
import type { McpServer } from "@agentclientprotocol/sdk";
import type { AgentConfig, McpServerConfig, McpTransport } from "../../../generated/gateway/types.ts";
import { knownAgentOf } from "../known-agents.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { problemsOfServers } from "./mcp-config.ts";

/** Explains why users cannot give a server with a transport to an agent. Null if they can, as far as is known before it starts. Pure. */
export function mcpRejectionOf(entry: AgentConfig, transport: McpTransport): string | null {
  if (entry.runtime === "acp") {
    return knownAgentOf(entry)?.missingMcpTransports?.includes(transport) ? `the agent does not support the transport ${transport}` : null;
  }
  if (entry.runtime !== "ensemble" || entry.tools?.includes("mcp") === false) return "the agent does not support MCP servers";
  // Users can choose any program. Editors are exempt: `stdio` is the only transport that `/acp` announces, and they rely on it.
  return transport === "stdio" && entry.tools?.includes("run") === false ? "the agent may not run commands" : null;
}

/** Returns the servers of a catalogue entry. Resolves relative programs, because they would otherwise be files of the workspace. */
export function entryMcpServers(entry: AgentConfig): Record<string, McpServerConfig> {
  const servers = entry.runtime === "acp" || entry.runtime === "ensemble" ? Object.entries(entry.mcpServers ?? {}) : [];
  return Object.fromEntries(
    servers.map(([name, config]) => [name, config.command?.includes("/") ? { ...config, command: resolve(config.command) } : config]),
  );
}

/** Describes the mistakes in the servers of a catalogue entry that its schema allows. */
export function mcpProblemsOf(entry: AgentConfig): string[] {
  const servers = entryMcpServers(entry);
  const isUnused = entry.runtime === "ensemble" && entry.tools?.includes("mcp") === false && Object.keys(servers).length > 0;
  return [
    ...problemsOfServers(servers).map(({ path, message }) => `mcpServers${path} ${message}.`),
    ...(isUnused ? ['mcpServers requires "mcp" in tools.'] : []),
  ];
}

/** Returns all MCP servers of an agent. Those of an editor replace stored ones of the same name. Pure. */
export function sessionMcpServers({ launchSettings, mcpServers }: Pick<AgentContext, "launchSettings" | "mcpServers">): McpServer[] {
  const stored = (launchSettings.mcpServers ?? []).filter(({ name }) => !mcpServers.some((server) => server.name === name));
  return [...stored, ...mcpServers];
}
