// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#mcpServers}. */
public final class McpServersService {
  private final Caller caller;

  McpServersService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's MCP servers. A session has only those that it names in {@code mcpServerNames}.
   * <p>{@code GET /api/v1/mcp-servers}. Requires {@code session:read}.
   */
  public TenantMcpServerPage list(McpServersListParams params, CallOption... options) {
    return caller.fetch(TenantMcpServerPage.class, new Call("GET", "/api/v1/mcp-servers", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the tenant's MCP servers. A session has only those that it names in {@code mcpServerNames}.
   * <p>{@code GET /api/v1/mcp-servers}. Requires {@code session:read}.
   */
  public TenantMcpServerPage list(CallOption... options) {
    return caller.fetch(TenantMcpServerPage.class, new Call("GET", "/api/v1/mcp-servers", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/mcp-servers}, and loads the pages on demand. */
  public Items<TenantMcpServer> listAll(McpServersListParams params, CallOption... options) {
    return new Items<>(caller, TenantMcpServer.class, () -> new Call("GET", "/api/v1/mcp-servers", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/mcp-servers}, and loads the pages on demand. */
  public Items<TenantMcpServer> listAll(CallOption... options) {
    return new Items<>(caller, TenantMcpServer.class, () -> new Call("GET", "/api/v1/mcp-servers", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns an MCP server of the tenant.
   * <p><code>GET /api/v1/mcp-servers/{name}</code>. Requires {@code session:read}.
   */
  public TenantMcpServer read(String name, CallOption... options) {
    return caller.fetch(TenantMcpServer.class, new Call("GET", "/api/v1/mcp-servers/{name}", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Adds or replaces an MCP server of the tenant. Sessions that have chosen it receive it before their next turn. A server with
   * {@code command} fails with {@code FORBIDDEN} unless the gateway has a working sandbox or is in development mode.
   * <p><code>PUT /api/v1/mcp-servers/{name}</code>. Requires {@code credential:manage}.
   */
  public TenantMcpServer write(String name, TenantMcpServerConfig body, CallOption... options) {
    return caller.fetch(TenantMcpServer.class, new Call("PUT", "/api/v1/mcp-servers/{name}", Call.Mode.PLAIN, options, 200, 201).path("name", name).json(body));
  }

  /**
   * Removes an MCP server of the tenant. From their next turn on, sessions run without it while no server has its name.
   * <p><code>DELETE /api/v1/mcp-servers/{name}</code>. Requires {@code credential:manage}.
   */
  public void delete(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/mcp-servers/{name}", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
