// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The host grants of a session, and the caller's means to add one.
 * @param grants The grants of the session, then those of its repository, each oldest first.
 * @param scopes The scopes in which the caller can permit the given host, or hosts in general.
 * @param reason The reason why {@code scopes} is empty, in plain text. Optional.
 */
public record SessionHostAccess(
    List<HostGrant> grants,
    List<String> scopes,
    String reason) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<HostGrant> grants;
    private List<String> scopes;
    private String reason;

    private Builder() {}

    /** The grants of the session, then those of its repository, each oldest first. */
    public Builder grants(List<HostGrant> value) { this.grants = value; return this; }
    /** The scopes in which the caller can permit the given host, or hosts in general. */
    public Builder scopes(List<String> value) { this.scopes = value; return this; }
    /** The reason why {@code scopes} is empty, in plain text. Optional. */
    public Builder reason(String value) { this.reason = value; return this; }

    public SessionHostAccess build() { return new SessionHostAccess(grants, scopes, reason); }
  }
}
