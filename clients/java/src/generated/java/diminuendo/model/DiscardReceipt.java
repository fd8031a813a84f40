// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of discarding changes.
 * @param discardId ID of a discard, assigned by the gateway.
 */
public record DiscardReceipt(
    String discardId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String discardId;

    private Builder() {}

    /** ID of a discard, assigned by the gateway. */
    public Builder discardId(String value) { this.discardId = value; return this; }

    public DiscardReceipt build() { return new DiscardReceipt(discardId); }
  }
}
