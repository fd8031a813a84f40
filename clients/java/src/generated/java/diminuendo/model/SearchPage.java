// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of search results, the best first.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param total Number of results on all pages, at most {@code searchMatches}.
 * @param truncated Whether there may be more matches than {@code total}. Only the newest are ranked and counted; use filters to reach the others.
 * @param facets Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first.
 * @param complete False while the index lacks some data, for example because it is being built. Repeat the request to get more results.
 * @param relaxedQuery Similar query that was searched for, on the first page of a relaxed search. An ellipsis stands for each omitted word. Optional.
 */
public record SearchPage(
    List<SearchHit> items,
    @JsonInclude String nextCursor,
    long total,
    boolean truncated,
    SearchFacets facets,
    boolean complete,
    String relaxedQuery) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<SearchHit> items;
    private String nextCursor;
    private long total;
    private boolean truncated;
    private SearchFacets facets;
    private boolean complete;
    private String relaxedQuery;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<SearchHit> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Number of results on all pages, at most {@code searchMatches}. */
    public Builder total(long value) { this.total = value; return this; }
    /** Whether there may be more matches than {@code total}. Only the newest are ranked and counted; use filters to reach the others. */
    public Builder truncated(boolean value) { this.truncated = value; return this; }
    /** Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first. */
    public Builder facets(SearchFacets value) { this.facets = value; return this; }
    /** False while the index lacks some data, for example because it is being built. Repeat the request to get more results. */
    public Builder complete(boolean value) { this.complete = value; return this; }
    /** Similar query that was searched for, on the first page of a relaxed search. An ellipsis stands for each omitted word. Optional. */
    public Builder relaxedQuery(String value) { this.relaxedQuery = value; return this; }

    public SearchPage build() { return new SearchPage(items, nextCursor, total, truncated, facets, complete, relaxedQuery); }
  }
}
