// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * OAuth settings of an MCP server. Most servers need none of the fields. A request with other fields fails with {@code INVALID_MESSAGE}.
 * @param clientId ID of a client that is registered at the authorization server, with the gateway's <code>/settings/mcp-servers/{name}</code> as its redirect URI.
 * By default the gateway registers one for each sign-in. Optional.
 * @param clientSecret Secret of the client. Only with {@code clientId}. It is stored encrypted and never returned. Optional.
 * @param scope Scopes to request, separated by spaces. By default those that the server announces. {@code offline_access} is added if it is supported. Optional.
 * @param issuer Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
 * without this field keeps the stored issuer, unless it has another origin in {@code url} and does not repeat the stored {@code clientId}. Optional.
 */
public record McpOAuthConfig(
    String clientId,
    String clientSecret,
    String scope,
    String issuer) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "McpOAuthConfig[clientId=" + clientId + ", clientSecret=" + (clientSecret == null ? null : "***") + ", scope=" + scope + ", issuer=" + issuer + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String clientId;
    private String clientSecret;
    private String scope;
    private String issuer;

    private Builder() {}

    /**
     * ID of a client that is registered at the authorization server, with the gateway's <code>/settings/mcp-servers/{name}</code> as its redirect URI.
     * By default the gateway registers one for each sign-in. Optional.
     */
    public Builder clientId(String value) { this.clientId = value; return this; }
    /** Secret of the client. Only with {@code clientId}. It is stored encrypted and never returned. Optional. */
    public Builder clientSecret(String value) { this.clientSecret = value; return this; }
    /** Scopes to request, separated by spaces. By default those that the server announces. {@code offline_access} is added if it is supported. Optional. */
    public Builder scope(String value) { this.scope = value; return this; }
    /**
     * Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
     * without this field keeps the stored issuer, unless it has another origin in {@code url} and does not repeat the stored {@code clientId}. Optional.
     */
    public Builder issuer(String value) { this.issuer = value; return this; }

    public McpOAuthConfig build() { return new McpOAuthConfig(clientId, clientSecret, scope, issuer); }
  }
}
