// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/folders}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param path Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders. Optional.
 */
public record FoldersListParams(
    Long limit,
    String cursor,
    String path) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String path;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders. Optional. */
    public Builder path(String value) { this.path = value; return this; }

    public FoldersListParams build() { return new FoldersListParams(limit, cursor, path); }
  }
}
