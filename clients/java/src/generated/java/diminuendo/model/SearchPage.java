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
    String relaxedQuery) {}
