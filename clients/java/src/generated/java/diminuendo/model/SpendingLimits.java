// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Limits by day and month.
 * @param day Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted. Optional.
 * @param month Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted. Optional.
 */
public record SpendingLimits(
    SpendingLimit day,
    SpendingLimit month) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private SpendingLimit day;
    private SpendingLimit month;

    private Builder() {}

    /** Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted. Optional. */
    public Builder day(SpendingLimit value) { this.day = value; return this; }
    /** Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted. Optional. */
    public Builder month(SpendingLimit value) { this.month = value; return this; }

    public SpendingLimits build() { return new SpendingLimits(day, month); }
  }
}
