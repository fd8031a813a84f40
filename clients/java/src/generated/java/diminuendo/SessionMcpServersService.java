// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionMcpServers}. */
public final class SessionMcpServersService {
  private final Caller caller;

  SessionMcpServersService(Caller caller) { this.caller = caller; }

  /**
   * Lists the MCP servers of a session, including those of its agent.
   * <p><code>GET /api/v1/sessions/{sessionId}/mcp-servers</code>. Requires {@code session:read}.
   */
  public McpServerPage list(String sessionId, SessionMcpServersListParams params, CallOption... options) {
    return caller.fetch(McpServerPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/mcp-servers", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the MCP servers of a session, including those of its agent.
   * <p><code>GET /api/v1/sessions/{sessionId}/mcp-servers</code>. Requires {@code session:read}.
   */
  public McpServerPage list(String sessionId, CallOption... options) {
    return caller.fetch(McpServerPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/mcp-servers", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/mcp-servers</code>, and loads the pages on demand. */
  public Items<McpServer> listAll(String sessionId, SessionMcpServersListParams params, CallOption... options) {
    return new Items<>(caller, McpServer.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/mcp-servers", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/mcp-servers</code>, and loads the pages on demand. */
  public Items<McpServer> listAll(String sessionId, CallOption... options) {
    return new Items<>(caller, McpServer.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/mcp-servers", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Adds or replaces an MCP server of a session. A running agent is shut down after its turn, and starts with the server for the next one.
   * Fails with {@code INVALID_MESSAGE} if the agent cannot use the server.
   * <p><code>PUT /api/v1/sessions/{sessionId}/mcp-servers/{name}</code>. Requires {@code session:write}.
   */
  public McpServer write(String sessionId, String name, McpServerConfig body, CallOption... options) {
    return caller.fetch(McpServer.class, new Call("PUT", "/api/v1/sessions/{sessionId}/mcp-servers/{name}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("name", name).json(body));
  }

  /**
   * Removes an MCP server of a session. A running agent is shut down after its turn. Fails with {@code NOT_FOUND} for a server of the agent.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/mcp-servers/{name}</code>. Requires {@code session:write}.
   */
  public void delete(String sessionId, String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sessions/{sessionId}/mcp-servers/{name}", Call.Mode.KEYED, options, 204).path("sessionId", sessionId).path("name", name));
  }
}
