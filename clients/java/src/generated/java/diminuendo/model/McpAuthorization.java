// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A started sign-in at an MCP server.
 * @param url Address to open in the member's browser. The browser returns to <code>/settings/mcp-servers/{name}</code> of the gateway's console.
 * @param expiresAt Time until which the sign-in can be completed.
 */
public record McpAuthorization(
    String url,
    Instant expiresAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String url;
    private Instant expiresAt;

    private Builder() {}

    /** Address to open in the member's browser. The browser returns to <code>/settings/mcp-servers/{name}</code> of the gateway's console. */
    public Builder url(String value) { this.url = value; return this; }
    /** Time until which the sign-in can be completed. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public McpAuthorization build() { return new McpAuthorization(url, expiresAt); }
  }
}
