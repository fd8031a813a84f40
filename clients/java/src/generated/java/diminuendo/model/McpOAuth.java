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
    boolean hasClientSecret) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String clientId;
    private String scope;
    private String issuer;
    private boolean hasClientSecret;

    private Builder() {}

    /**
     * ID of a client that is registered at the authorization server, with the gateway's <code>/settings/mcp-servers/{name}</code> as its redirect URI.
     * By default the gateway registers one for each sign-in. Optional.
     */
    public Builder clientId(String value) { this.clientId = value; return this; }
    /** Scopes to request, separated by spaces. By default those that the server announces. {@code offline_access} is added if it is supported. Optional. */
    public Builder scope(String value) { this.scope = value; return this; }
    /**
     * Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
     * without this field keeps the stored issuer, unless it has another origin in {@code url} and does not repeat the stored {@code clientId}. Optional.
     */
    public Builder issuer(String value) { this.issuer = value; return this; }
    /** Whether a secret is stored for the client. */
    public Builder hasClientSecret(boolean value) { this.hasClientSecret = value; return this; }

    public McpOAuth build() { return new McpOAuth(clientId, scope, issuer, hasClientSecret); }
  }
}
