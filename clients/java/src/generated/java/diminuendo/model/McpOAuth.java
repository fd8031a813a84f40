// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * OAuth settings of an MCP server, without the secret.
 * @param clientId ID of a client that is registered at the authorization server, with the gateway's <code>/settings/mcp-servers/{name}</code> as its redirect URI.
 * By default the gateway registers one for each sign-in. Optional.
 * @param scope Scopes to request, separated by spaces. By default those that the server announces. {@code offline_access} is added if it is supported. Optional.
 * @param hasClientSecret Whether a secret is stored for the client.
 */
public record McpOAuth(
    String clientId,
    String scope,
    boolean hasClientSecret) {}
