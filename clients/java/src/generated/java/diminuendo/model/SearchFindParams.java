// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.Objects;

/**
 * Parameters of {@code GET /api/v1/search}.
 * @param q Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
 * on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
 * double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
 * @param type Kind of the results. See {@link SearchType}. Optional.
 * @param activity Kind of work to which the results are limited. See {@link SearchActivity}. Optional.
 * @param sessionId Session whose name and messages are searched. Optional.
 * @param agentType Agent of the sessions and automations. Optional.
 * @param projectId Project of the sessions and automations. Optional.
 * @param userId User who wrote the message, created the resource, or caused the entry. Optional.
 * @param from Earliest time of a result. Optional.
 * @param to Time before which the results lie. Optional.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param meaning Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model. Default: {@code true}. Optional.
 * @param relax Whether to search for a similar query if the words of {@code q} match nothing: without its numbers, with its typos corrected, or without
 * some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
 * beside those of the similar query.
 * <p>Default: {@code false}. Optional.
 */
public record SearchFindParams(
    String q,
    String type,
    String activity,
    String sessionId,
    String agentType,
    String projectId,
    String userId,
    Instant from,
    Instant to,
    Long limit,
    String cursor,
    Boolean meaning,
    Boolean relax) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String q;
    private String type;
    private String activity;
    private String sessionId;
    private String agentType;
    private String projectId;
    private String userId;
    private Instant from;
    private Instant to;
    private Long limit;
    private String cursor;
    private Boolean meaning;
    private Boolean relax;

    private Builder() {}

    /**
     * Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
     * on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
     * double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
     */
    public Builder q(String value) { this.q = value; return this; }
    /** Kind of the results. See {@link SearchType}. Optional. */
    public Builder type(String value) { this.type = value; return this; }
    /** Kind of work to which the results are limited. See {@link SearchActivity}. Optional. */
    public Builder activity(String value) { this.activity = value; return this; }
    /** Session whose name and messages are searched. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Agent of the sessions and automations. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Project of the sessions and automations. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** User who wrote the message, created the resource, or caused the entry. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Earliest time of a result. Optional. */
    public Builder from(Instant value) { this.from = value; return this; }
    /** Time before which the results lie. Optional. */
    public Builder to(Instant value) { this.to = value; return this; }
    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model. Default: {@code true}. Optional. */
    public Builder meaning(boolean value) { this.meaning = value; return this; }
    /**
     * Whether to search for a similar query if the words of {@code q} match nothing: without its numbers, with its typos corrected, or without
     * some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
     * beside those of the similar query.
     * <p>Default: {@code false}. Optional.
     */
    public Builder relax(boolean value) { this.relax = value; return this; }

    public SearchFindParams build() { return new SearchFindParams(Objects.requireNonNull(q, "q is required"), type, activity, sessionId, agentType, projectId, userId, from, to, limit, cursor, meaning, relax); }
  }
}
