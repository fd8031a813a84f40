// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Credits of a tenant.
 * @param available Credits that new turns can reserve. Negative if a turn has used more than was left.
 * @param reserved Credits reserved for turns that have not ended.
 * @param charged Whether turns are charged. False until the tenant is granted credits.
 * @param mayGrant Whether the caller may grant credits.
 */
public record CreditBalance(
    String available,
    String reserved,
    boolean charged,
    boolean mayGrant) {}
