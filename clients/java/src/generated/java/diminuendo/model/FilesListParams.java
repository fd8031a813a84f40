// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/files}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param deleted List the deleted files that the caller can restore instead. Default: {@code false}. Optional.
 */
public record FilesListParams(
    Long limit,
    String cursor,
    Boolean deleted) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Boolean deleted;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** List the deleted files that the caller can restore instead. Default: {@code false}. Optional. */
    public Builder deleted(boolean value) { this.deleted = value; return this; }

    public FilesListParams build() { return new FilesListParams(limit, cursor, deleted); }
  }
}
