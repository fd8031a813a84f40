// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A session that a retention policy would archive or delete.
 * @param id Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param name Display name of a session.
 * @param action Effect of the policy on the session. Values: {@code archive}, {@code delete}.
 * @param lastUsedAt Time from which its days are counted.
 */
public record ExpiredSession(
    String id,
    String name,
    String action,
    Instant lastUsedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String action;
    private Instant lastUsedAt;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of a session. */
    public Builder name(String value) { this.name = value; return this; }
    /** Effect of the policy on the session. Values: {@code archive}, {@code delete}. */
    public Builder action(String value) { this.action = value; return this; }
    /** Time from which its days are counted. */
    public Builder lastUsedAt(Instant value) { this.lastUsedAt = value; return this; }

    public ExpiredSession build() { return new ExpiredSession(id, name, action, lastUsedAt); }
  }
}
