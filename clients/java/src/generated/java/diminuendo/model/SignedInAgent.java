// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An agent whose sign-in the gateway has stored.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param signedInAt Time of the sign-in. The gateway does not know whether the provider still accepts it.
 * @param isUnused True on a team's server for a sign-in that version 0.4.0 or earlier has stored for all tenants. No session uses it. Optional.
 */
public record SignedInAgent(
    String agentType,
    Instant signedInAt,
    Boolean isUnused) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private Instant signedInAt;
    private Boolean isUnused;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Time of the sign-in. The gateway does not know whether the provider still accepts it. */
    public Builder signedInAt(Instant value) { this.signedInAt = value; return this; }
    /** True on a team's server for a sign-in that version 0.4.0 or earlier has stored for all tenants. No session uses it. Optional. */
    public Builder isUnused(boolean value) { this.isUnused = value; return this; }

    public SignedInAgent build() { return new SignedInAgent(agentType, signedInAt, isUnused); }
  }
}
