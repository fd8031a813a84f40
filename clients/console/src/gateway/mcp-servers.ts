import { signal } from "@preact/signals";
import type { Agent, McpServerConfig } from "#sdk";

/** The MCP servers that the next new task gets, by name. Kept in memory only, because they contain secrets. */
export const chosenMcpServers = signal<Readonly<Record<string, McpServerConfig>>>({});

/** Names of the tenant's MCP servers that the next new task gets. */
export const chosenMcpNames = signal<string[]>([]);

/** Whether the runtime of an agent can use MCP servers. */
export function usesMcp(agent: Agent | undefined): boolean {
  return agent?.kind === "acp" || agent?.kind === "ensemble";
}
