// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Limits on the turns that the visitors of a room start together, on a day in UTC. Further turns fail with {@code BUDGET_EXCEEDED}. A turn that
 * also answers a member does not count.
 * @param maxTurnsPerDay Maximum number of turns.
 * @param maxCostPerDay Maximum cost in credits; unlimited by default. The turn that exceeds it is stopped. Fails with {@code INVALID_MESSAGE} if the agent has no price. Optional.
 */
public record VisitorBudget(
    long maxTurnsPerDay,
    String maxCostPerDay) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long maxTurnsPerDay;
    private String maxCostPerDay;

    private Builder() {}

    /** Maximum number of turns. */
    public Builder maxTurnsPerDay(long value) { this.maxTurnsPerDay = value; return this; }
    /** Maximum cost in credits; unlimited by default. The turn that exceeds it is stopped. Fails with {@code INVALID_MESSAGE} if the agent has no price. Optional. */
    public Builder maxCostPerDay(String value) { this.maxCostPerDay = value; return this; }

    public VisitorBudget build() { return new VisitorBudget(Objects.requireNonNull(maxTurnsPerDay, "maxTurnsPerDay is required"), maxCostPerDay); }
  }
}
