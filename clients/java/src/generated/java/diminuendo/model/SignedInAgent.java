// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An agent whose sign-in the gateway has stored.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param signedInAt Time of the sign-in. The gateway does not know whether the provider still accepts it.
 */
public record SignedInAgent(
    String agentType,
    Instant signedInAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private Instant signedInAt;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Time of the sign-in. The gateway does not know whether the provider still accepts it. */
    public Builder signedInAt(Instant value) { this.signedInAt = value; return this; }

    public SignedInAgent build() { return new SignedInAgent(agentType, signedInAt); }
  }
}
