// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#agentMcpServers}. */
public final class AgentMcpServersService {
  private final Caller caller;

  AgentMcpServersService(Caller caller) { this.caller = caller; }

  /**
   * Lists the MCP servers that all of the tenant's sessions with an agent have.
   * <p><code>GET /api/v1/agents/{agentType}/mcp-servers</code>. Requires {@code session:read}.
   */
  public McpServerPage list(String agentType, AgentMcpServersListParams params, CallOption... options) {
    return caller.fetch(McpServerPage.class, new Call("GET", "/api/v1/agents/{agentType}/mcp-servers", Call.Mode.PLAIN, options, 200).path("agentType", agentType).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the MCP servers that all of the tenant's sessions with an agent have.
   * <p><code>GET /api/v1/agents/{agentType}/mcp-servers</code>. Requires {@code session:read}.
   */
  public McpServerPage list(String agentType, CallOption... options) {
    return caller.fetch(McpServerPage.class, new Call("GET", "/api/v1/agents/{agentType}/mcp-servers", Call.Mode.PLAIN, options, 200).path("agentType", agentType));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/agents/{agentType}/mcp-servers</code>, and loads the pages on demand. */
  public Items<McpServer> listAll(String agentType, AgentMcpServersListParams params, CallOption... options) {
    return new Items<>(caller, McpServer.class, () -> new Call("GET", "/api/v1/agents/{agentType}/mcp-servers", Call.Mode.PLAIN, options, 200).path("agentType", agentType).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/agents/{agentType}/mcp-servers</code>, and loads the pages on demand. */
  public Items<McpServer> listAll(String agentType, CallOption... options) {
    return new Items<>(caller, McpServer.class, () -> new Call("GET", "/api/v1/agents/{agentType}/mcp-servers", Call.Mode.PLAIN, options, 200).path("agentType", agentType));
  }

  /**
   * Adds or replaces an MCP server for all of the tenant's sessions with an agent. Agents receive it with their next start.
   * Fails with {@code INVALID_MESSAGE} if the agent cannot use the server.
   * <p><code>PUT /api/v1/agents/{agentType}/mcp-servers/{name}</code>. Requires {@code config:manage} and {@code session:write}.
   */
  public McpServer write(String agentType, String name, McpServerConfig body, CallOption... options) {
    return caller.fetch(McpServer.class, new Call("PUT", "/api/v1/agents/{agentType}/mcp-servers/{name}", Call.Mode.PLAIN, options, 200).path("agentType", agentType).path("name", name).json(body));
  }

  /**
   * Removes an MCP server of an agent. Running agents keep it until they end. Fails with {@code NOT_FOUND} for a server of the agents file.
   * <p><code>DELETE /api/v1/agents/{agentType}/mcp-servers/{name}</code>. Requires {@code config:manage}.
   */
  public void delete(String agentType, String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/agents/{agentType}/mcp-servers/{name}", Call.Mode.KEYED, options, 204).path("agentType", agentType).path("name", name));
  }
}
