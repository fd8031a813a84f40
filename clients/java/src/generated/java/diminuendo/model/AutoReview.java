// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Settings by which a session is reviewed whenever a turn completes with new changes, and no other turn follows.
 * <p>No findings are sent if a person has continued the work meanwhile. Neither are they sent if only one person has directed the session and
 * somebody else directs its reviewer, because that would direct an agent with the first person's accounts. Sessions of automations, rooms
 * and integrations get a review but no rounds, and the turns of a comparison get neither. With {@code maxCost}, the author needs a price too.
 * @param agentType Agent that reviews. It also reads the new code in the repairs of landings.
 * @param maxRounds Number of times that reproduced findings go to the author without a person. If all are fixed while rounds remain, the work is reviewed
 * again. With 0, findings only wait for a person.
 * @param maxCost Credits that the reviews and fixes of one piece of work may cost together. Fails with {@code INVALID_MESSAGE} if the reviewer has no price. Optional.
 */
public record AutoReview(
    String agentType,
    long maxRounds,
    String maxCost) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private Long maxRounds;
    private String maxCost;

    private Builder() {}

    /** Agent that reviews. It also reads the new code in the repairs of landings. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /**
     * Number of times that reproduced findings go to the author without a person. If all are fixed while rounds remain, the work is reviewed
     * again. With 0, findings only wait for a person.
     */
    public Builder maxRounds(long value) { this.maxRounds = value; return this; }
    /** Credits that the reviews and fixes of one piece of work may cost together. Fails with {@code INVALID_MESSAGE} if the reviewer has no price. Optional. */
    public Builder maxCost(String value) { this.maxCost = value; return this; }

    public AutoReview build() { return new AutoReview(Objects.requireNonNull(agentType, "agentType is required"), Objects.requireNonNull(maxRounds, "maxRounds is required"), maxCost); }
  }
}
