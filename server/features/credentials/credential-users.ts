import { TENANT } from "../../sessions/mcp/mcp-server-store.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";

/** Knows which agents and MCP servers of a tenant use its credentials. */
export class CredentialUsers {
  readonly #parts: Pick<SessionParts, "catalogues" | "mcpStore" | "outdateAgents">;

  constructor(parts: Pick<SessionParts, "catalogues" | "mcpStore" | "outdateAgents">) {
    this.#parts = parts;
  }

  /** Returns a function that lists the paths of what uses a credential. */
  async pathsIn(tenantId: string): Promise<(name: string) => string[]> {
    const usersOf = await this.#read(tenantId);
    return (name) => {
      const { agentTypes, mcpServers } = usersOf([name]);
      return [...agentTypes.map((agentType) => `agents/${agentType}`), ...mcpServers.map((server) => `mcp-servers/${server}`)];
    };
  }

  /** Makes running agents use the current values of credentials from their next turn. */
  async changed(tenantId: string, names: readonly string[]): Promise<void> {
    await this.#parts.outdateAgents({ tenantId, ...(await this.#read(tenantId))(names) });
  }

  async #read(tenantId: string) {
    const [agents, servers] = await Promise.all([this.#parts.catalogues.of(tenantId), this.#parts.mcpStore.list(tenantId, TENANT)]);
    return (names: readonly string[]) => ({
      agentTypes: names.flatMap((name) => agents.usersOf(name)),
      mcpServers: servers
        .filter(({ summary }) => Object.values(summary.credentials ?? {}).some((name) => names.includes(name)))
        .map(({ name }) => name),
    });
  }
}
