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
    Instant createdAt) {}
