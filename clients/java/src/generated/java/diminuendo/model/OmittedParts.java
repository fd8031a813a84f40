// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parts of conversations that were omitted for one reason.
 * @param reason Kind of the parts, for example {@code messages of other branches}.
 * @param count Number of parts.
 */
public record OmittedParts(
    String reason,
    long count) {}
