// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of stopping, guiding or rewinding a turn.
 * @param turnId The turn that was stopped, guided or rewound.
 */
public record TurnReference(
    String turnId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;

    private Builder() {}

    /** The turn that was stopped, guided or rewound. */
    public Builder turnId(String value) { this.turnId = value; return this; }

    public TurnReference build() { return new TurnReference(turnId); }
  }
}
