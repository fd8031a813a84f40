// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of results that have a value.
 * @param value Value of the field.
 * @param count Number of the results.
 */
public record FacetCount(
    String value,
    long count) {}
