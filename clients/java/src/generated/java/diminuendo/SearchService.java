// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#search}. */
public final class SearchService {
  private final Caller caller;

  SearchService(Caller caller) { this.caller = caller; }

  /**
   * Searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
   * results before old ones. A message that forks share is returned once. Of a file, the first {@code searchTextLength} characters are
   * searched. Later pages omit the results of earlier ones, and messages, sessions, files and entries that are newer than the first page.
   * <p>{@code GET /api/v1/search}. Requires {@code session:read}.
   */
  public SearchPage find(SearchFindParams params, CallOption... options) {
    return caller.fetch(SearchPage.class, new Call("GET", "/api/v1/search", Call.Mode.PLAIN, options, 200).query("q", params.q()).query("type", params.type()).query("activity", params.activity()).query("sessionId", params.sessionId()).query("agentType", params.agentType()).query("projectId", params.projectId()).query("userId", params.userId()).query("from", params.from()).query("to", params.to()).query("limit", params.limit()).query("cursor", params.cursor()).query("meaning", params.meaning()).query("relax", params.relax()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/search}, and loads the pages on demand. */
  public Items<SearchHit> findAll(SearchFindParams params, CallOption... options) {
    return new Items<>(caller, SearchHit.class, () -> new Call("GET", "/api/v1/search", Call.Mode.PLAIN, options, 200).query("q", params.q()).query("type", params.type()).query("activity", params.activity()).query("sessionId", params.sessionId()).query("agentType", params.agentType()).query("projectId", params.projectId()).query("userId", params.userId()).query("from", params.from()).query("to", params.to()).query("limit", params.limit()).query("cursor", params.cursor()).query("meaning", params.meaning()).query("relax", params.relax()));
  }

  /**
   * Completes the last word of a query, from two characters on, by the words of the newest results.
   * <p>{@code GET /api/v1/search/suggest}. Requires {@code session:read}.
   */
  public SearchSuggestions suggest(SearchSuggestParams params, CallOption... options) {
    return caller.fetch(SearchSuggestions.class, new Call("GET", "/api/v1/search/suggest", Call.Mode.PLAIN, options, 200).query("q", params.q()).query("type", params.type()).query("activity", params.activity()).query("sessionId", params.sessionId()).query("agentType", params.agentType()).query("projectId", params.projectId()).query("userId", params.userId()).query("from", params.from()).query("to", params.to()).query("limit", params.limit()));
  }
}
