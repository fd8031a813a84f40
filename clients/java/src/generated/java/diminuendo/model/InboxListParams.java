// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/inbox}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param archived Whether to list archived items instead of the others. Default: {@code false}. Optional.
 */
public record InboxListParams(
    Long limit,
    String cursor,
    Boolean archived) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Boolean archived;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Whether to list archived items instead of the others. Default: {@code false}. Optional. */
    public Builder archived(boolean value) { this.archived = value; return this; }

    public InboxListParams build() { return new InboxListParams(limit, cursor, archived); }
  }
}
