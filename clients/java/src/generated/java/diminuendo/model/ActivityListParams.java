// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/activity}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param waiting If true, the page contains only sessions that wait for an answer. Ignored for streams. Default: {@code false}. Optional.
 * @param recent Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. Default: {@code 50}. Optional.
 */
public record ActivityListParams(
    Long limit,
    String cursor,
    Boolean waiting,
    Long recent) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Boolean waiting;
    private Long recent;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** If true, the page contains only sessions that wait for an answer. Ignored for streams. Default: {@code false}. Optional. */
    public Builder waiting(boolean value) { this.waiting = value; return this; }
    /** Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. Default: {@code 50}. Optional. */
    public Builder recent(long value) { this.recent = value; return this; }

    public ActivityListParams build() { return new ActivityListParams(limit, cursor, waiting, recent); }
  }
}
