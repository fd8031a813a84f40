// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for granting credits.
 * @param amount Positive amount of credits, exact to a millionth.
 * @param note Reason of the grant, for example the number of an invoice. Default: {@code ""}. Optional.
 */
public record NewGrant(
    String amount,
    String note) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String amount;
    private String note;

    private Builder() {}

    /** Positive amount of credits, exact to a millionth. */
    public Builder amount(String value) { this.amount = value; return this; }
    /** Reason of the grant, for example the number of an invoice. Default: {@code ""}. Optional. */
    public Builder note(String value) { this.note = value; return this; }

    public NewGrant build() { return new NewGrant(Objects.requireNonNull(amount, "amount is required"), note); }
  }
}
