// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of search results, the best first.
 * <p>A single gateway stops a search after 3 seconds, and reports {@code truncated}. A prompt is also found by the names and the text of its
 * imported attachments. A part of a word is looked for in the 24 most frequent words that contain it. Chinese, Japanese, Korean, Thai, Lao,
 * Khmer, Burmese and Tibetan need no spaces.
 * <p>Other forms of a word are up to 12 words with the same stem in Arabic, Dutch, English, French, German, Italian, Portuguese, Russian,
 * Spanish, Swedish or Turkish. The language of a text is not detected, so an unrelated word can match. Irregular forms, such as "ran" for
 * "run", do not match.
 * <p>A query that is only a path may be absolute, or end with a position such as {@code :12:3}. It then also finds up to 100 of the newest changes
 * of the relative path.
 * <p>With {@code relax}, the gateway uses the first of these changes that has results. {@code diminuendo search} does not relax a query with a pipe or
 * {@code --json}.
 * <ul>
 * <li>It leaves out lines and columns, and then all numbers.
 * <li>It corrects one typo in each of up to six words, using only texts that the caller may read.
 * <li>It leaves out words that occur nowhere, or else one word of a query that has up to six. More than half of the words without digits stay.
 * </ul>
 * <p>A query that matches only by accident is relaxed if the corrected words occur in their order. A relaxed query is stored with its cursor,
 * so that all pages belong together.
 * <p>The newest 200,000 texts of a tenant can be found by their meaning. A text that the embedding model rejects is shortened, and if that
 * fails too, it is found only by its words. While the model is down, the gateway retries every 30 seconds and skips no text. Another
 * {@code EMBEDDING_MODEL} replaces the vectors in the background. The gateway knows the prefixes of E5, Nomic, EmbeddingGemma, Arctic, mxbai and
 * English BGE models.
 * <p>The index is created by the first search, or when the tenant has 500 sessions or 2,000 entries in its journal. While less than 128 MiB of
 * the disk is free, no messages and files are added to it, and {@code complete} is false.
 * <p>In a cluster, one gateway at a time writes the index of a tenant. If it is killed, another continues within about two minutes. New
 * gateways, forks and rebuilds embed nothing again. After a migration or an import, texts are embedded once more, and the gateway that
 * indexes them keeps copies of their sessions in {@code DATA_DIR} for an hour. The vectors of a former model are deleted an hour after their last
 * use. An index in PostgreSQL has the same row security as a tenant's other data. It is larger than one in SQLite, and takes more CPU time.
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
