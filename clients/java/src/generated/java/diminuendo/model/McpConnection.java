// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A member's connection to an MCP server of the tenant that has {@code oauth}.
 * <p>The member has 15 minutes to consent. Like the server, its authorization server needs HTTPS except on loopback, and must be public or in
 * {@code WEBHOOK_ALLOW}. An agent program gets a URL on its loopback, where a proxy adds the token. Its requests wait while the gateway restarts.
 * No connection is used in a session of an API key, an automation, a room or a chat channel, in one that somebody else has directed, or by
 * a reviewer or attempt on the work of others.
 * <ul>
 * <li>Tokens are encrypted and backed up like personal keys. The gateway renews a token once for all sessions and gateways.
 * <li>While the authorization server is down, calls fail once the token has expired, but the connection stays.
 * <li>Connecting again replaces the former tokens. They are also revoked, unless the client ID stays the same, because the provider might then end the new tokens too.
 * <li>When a member is removed, their sessions lose the tokens at once. The job {@code member.revoke_mcp_connection} revokes and deletes them. If it still fails after a day, it only deletes them.
 * <li>A new client secret keeps the tokens. Existing connections keep using the stored issuer, even if the server names another.
 * </ul>
 * @param name Name of the server.
 * @param status {@code expired} if the gateway cannot renew the token, so that the member has to connect again. A revocation shows after the next use. Values: {@code disconnected}, {@code connected}, {@code expired}.
 */
public record McpConnection(
    String name,
    String status) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String status;

    private Builder() {}

    /** Name of the server. */
    public Builder name(String value) { this.name = value; return this; }
    /** {@code expired} if the gateway cannot renew the token, so that the member has to connect again. A revocation shows after the next use. Values: {@code disconnected}, {@code connected}, {@code expired}. */
    public Builder status(String value) { this.status = value; return this; }

    public McpConnection build() { return new McpConnection(name, status); }
  }
}
