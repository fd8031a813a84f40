// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A member's standing choice for the case that a usage limit of an agent pauses one of their turns.
 * <p>After a {@code switch}, the session keeps the other agent. It waits instead if that agent is at its own limit, or cannot take over. The choice
 * also applies to a review's fixes in the member's own session.
 * @param action {@code wait}: continue when the limit resets. {@code ask}: continue only on request. {@code switch}: let another agent take over.
 * @param to The agent that takes over. Required with {@code switch}, and not permitted otherwise. Optional.
 */
public record LimitChoice(
    String action,
    String to) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String action;
    private String to;

    private Builder() {}

    /** {@code wait}: continue when the limit resets. {@code ask}: continue only on request. {@code switch}: let another agent take over. */
    public Builder action(String value) { this.action = value; return this; }
    /** The agent that takes over. Required with {@code switch}, and not permitted otherwise. Optional. */
    public Builder to(String value) { this.to = value; return this; }

    public LimitChoice build() { return new LimitChoice(Objects.requireNonNull(action, "action is required"), to); }
  }
}
