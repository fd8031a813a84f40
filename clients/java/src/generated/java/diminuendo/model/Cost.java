// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A cost in a currency.
 * @param amount Amount of money or credits.
 * @param currency ISO 4217 currency code, or {@code credits}.
 */
public record Cost(
    String amount,
    String currency) {}
