// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Credits that were granted.
 * @param amount Positive amount of credits, exact to a millionth.
 * @param note Reason of the grant. Empty if none was given.
 * @param createdAt Time of the grant.
 */
public record CreditGrant(
    String amount,
    String note,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String amount;
    private String note;
    private Instant createdAt;

    private Builder() {}

    /** Positive amount of credits, exact to a millionth. */
    public Builder amount(String value) { this.amount = value; return this; }
    /** Reason of the grant. Empty if none was given. */
    public Builder note(String value) { this.note = value; return this; }
    /** Time of the grant. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public CreditGrant build() { return new CreditGrant(amount, note, createdAt); }
  }
}
