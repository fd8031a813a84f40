// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Completions of a query.
 * @param items Queries whose last word is completed, the most frequent first. Each of them has results.
 * @param complete False while the index lacks some data.
 */
public record SearchSuggestions(
    List<String> items,
    boolean complete) {}
