// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted.
 * @param soft Amount above which the journal gets an entry {@code budget.exceeded}, once in each day or month. Optional.
 * @param hard Amount that is not exceeded: turns that would exceed it fail with {@code BUDGET_EXCEEDED}. Optional.
 */
public record SpendingLimit(
    String soft,
    String hard) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String soft;
    private String hard;

    private Builder() {}

    /** Amount above which the journal gets an entry {@code budget.exceeded}, once in each day or month. Optional. */
    public Builder soft(String value) { this.soft = value; return this; }
    /** Amount that is not exceeded: turns that would exceed it fail with {@code BUDGET_EXCEEDED}. Optional. */
    public Builder hard(String value) { this.hard = value; return this; }

    public SpendingLimit build() { return new SpendingLimit(soft, hard); }
  }
}
