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
    boolean complete) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> items;
    private boolean complete;

    private Builder() {}

    /** Queries whose last word is completed, the most frequent first. Each of them has results. */
    public Builder items(List<String> value) { this.items = value; return this; }
    /** False while the index lacks some data. */
    public Builder complete(boolean value) { this.complete = value; return this; }

    public SearchSuggestions build() { return new SearchSuggestions(items, complete); }
  }
}
