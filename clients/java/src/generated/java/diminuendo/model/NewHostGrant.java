// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for permitting a host.
 * @param host One name or address with its port, such as {@code registry.example.com:443}.
 * @param scope Extent of a host grant: one session, or all sessions of a repository. See {@link HostGrantScope}.
 */
public record NewHostGrant(
    String host,
    String scope) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String host;
    private String scope;

    private Builder() {}

    /** One name or address with its port, such as {@code registry.example.com:443}. */
    public Builder host(String value) { this.host = value; return this; }
    /** Extent of a host grant: one session, or all sessions of a repository. See {@link HostGrantScope}. */
    public Builder scope(String value) { this.scope = value; return this; }

    public NewHostGrant build() { return new NewHostGrant(Objects.requireNonNull(host, "host is required"), Objects.requireNonNull(scope, "scope is required")); }
  }
}
