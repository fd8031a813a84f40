// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * The query parameters with which the browser has returned from the sign-in at an MCP server.
 * @param code Authorization code.
 * @param state Value that identifies the sign-in.
 * @param iss Issuer of the code. Required if the authorization server announces this parameter. Optional.
 */
public record McpAuthorizationResponse(
    String code,
    String state,
    String iss) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "McpAuthorizationResponse[code=" + "***" + ", state=" + state + ", iss=" + iss + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String code;
    private String state;
    private String iss;

    private Builder() {}

    /** Authorization code. */
    public Builder code(String value) { this.code = value; return this; }
    /** Value that identifies the sign-in. */
    public Builder state(String value) { this.state = value; return this; }
    /** Issuer of the code. Required if the authorization server announces this parameter. Optional. */
    public Builder iss(String value) { this.iss = value; return this; }

    public McpAuthorizationResponse build() { return new McpAuthorizationResponse(Objects.requireNonNull(code, "code is required"), Objects.requireNonNull(state, "state is required"), iss); }
  }
}
