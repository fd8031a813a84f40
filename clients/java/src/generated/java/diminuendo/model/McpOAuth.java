// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * OAuth settings of an MCP server, without the secret.
 * @param clientId ID of a client that is registered at the authorization server, with the gateway's <code>/settings/mcp-servers/{name}</code> as its redirect URI.
 * By default the gateway registers one for each sign-in. Optional.
 * @param scope Scopes to request, separated by spaces. By default those that the server announces. {@code offline_access} is added if it is supported. Optional.
 * @param issuer Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
 * without this field keeps the stored issuer, unless it has another origin in {@code url} and does not repeat the stored {@code clientId}. Optional.
 * @param hasClientSecret Whether a secret is stored for the client.
 */
public record McpOAuth(
    String clientId,
    String scope,
    String issuer,
    boolean hasClientSecret) {}
