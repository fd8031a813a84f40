// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of the things of one kind that a gateway owns.
 * @param kind Kind of the claims, for example {@code session}. New versions of the gateway add kinds.
 * @param count Number of claims; at least 1.
 */
public record ClaimCount(
    String kind,
    long count) {}
