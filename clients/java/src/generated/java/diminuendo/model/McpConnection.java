// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A member's connection to an MCP server of the tenant that has {@code oauth}.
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
