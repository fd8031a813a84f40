// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#mcpConnections}. */
public final class McpConnectionsService {
  private final Caller caller;

  McpConnectionsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the caller's connection to each of the tenant's MCP servers that has {@code oauth}.
   * <p>{@code GET /api/v1/me/mcp-connections}. Requires {@code session:read}.
   */
  public McpConnectionPage list(McpConnectionsListParams params, CallOption... options) {
    return caller.fetch(McpConnectionPage.class, new Call("GET", "/api/v1/me/mcp-connections", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the caller's connection to each of the tenant's MCP servers that has {@code oauth}.
   * <p>{@code GET /api/v1/me/mcp-connections}. Requires {@code session:read}.
   */
  public McpConnectionPage list(CallOption... options) {
    return caller.fetch(McpConnectionPage.class, new Call("GET", "/api/v1/me/mcp-connections", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/mcp-connections}, and loads the pages on demand. */
  public Items<McpConnection> listAll(McpConnectionsListParams params, CallOption... options) {
    return new Items<>(caller, McpConnection.class, () -> new Call("GET", "/api/v1/me/mcp-connections", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/mcp-connections}, and loads the pages on demand. */
  public Items<McpConnection> listAll(CallOption... options) {
    return new Items<>(caller, McpConnection.class, () -> new Call("GET", "/api/v1/me/mcp-connections", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Starts the caller's sign-in at an MCP server, in place of an unfinished one. An existing connection stays until the sign-in is
   * complete. Fails with {@code NOT_FOUND} unless the server has {@code oauth}, and with {@code CONFLICT} if its authorization server cannot be used,
   * does not support PKCE with {@code S256}, or is not the server's {@code issuer}.
   * <p><code>POST /api/v1/me/mcp-connections/{name}/authorize</code>. Requires {@code session:create}.
   */
  public McpAuthorization authorize(String name, CallOption... options) {
    return caller.fetch(McpAuthorization.class, new Call("POST", "/api/v1/me/mcp-connections/{name}/authorize", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Completes the caller's sign-in at an MCP server. Their sessions use the connection from the next turn. Fails with {@code NOT_FOUND} unless
   * the caller has an unfinished sign-in with this {@code state}, and with {@code CONFLICT} if the authorization server issues no token or is not
   * the server's {@code issuer}.
   * <p><code>POST /api/v1/me/mcp-connections/{name}/complete</code>. Requires {@code session:create}.
   */
  public McpConnection complete(String name, McpAuthorizationResponse body, CallOption... options) {
    return caller.fetch(McpConnection.class, new Call("POST", "/api/v1/me/mcp-connections/{name}/complete", Call.Mode.PLAIN, options, 200).path("name", name).json(body));
  }

  /**
   * Disconnects an MCP server. Deletes the caller's tokens, also for running turns, and asks the authorization server to revoke them.
   * <p><code>DELETE /api/v1/me/mcp-connections/{name}</code>. Requires {@code session:read}.
   */
  public void delete(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/me/mcp-connections/{name}", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
