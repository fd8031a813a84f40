// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reservation for one attempt.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param name Display name of the attempt, if the request has one. Optional.
 * @param reservedCredits Credits that its turn reserves. Absent if it reserves none. Optional.
 */
public record AttemptEstimate(
    String agentType,
    String name,
    String reservedCredits) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private String name;
    private String reservedCredits;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Display name of the attempt, if the request has one. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Credits that its turn reserves. Absent if it reserves none. Optional. */
    public Builder reservedCredits(String value) { this.reservedCredits = value; return this; }

    public AttemptEstimate build() { return new AttemptEstimate(agentType, name, reservedCredits); }
  }
}
