// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A cost in a currency.
 * @param amount Amount of money or credits.
 * @param currency ISO 4217 currency code, or {@code credits}.
 */
public record Cost(
    String amount,
    String currency) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String amount;
    private String currency;

    private Builder() {}

    /** Amount of money or credits. */
    public Builder amount(String value) { this.amount = value; return this; }
    /** ISO 4217 currency code, or {@code credits}. */
    public Builder currency(String value) { this.currency = value; return this; }

    public Cost build() { return new Cost(amount, currency); }
  }
}
