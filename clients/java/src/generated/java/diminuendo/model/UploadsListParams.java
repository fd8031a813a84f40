// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/uploads}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param all List those of all users, which requires {@code file:manage}. Default: {@code false}. Optional.
 */
public record UploadsListParams(
    Long limit,
    String cursor,
    Boolean all) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Boolean all;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** List those of all users, which requires {@code file:manage}. Default: {@code false}. Optional. */
    public Builder all(boolean value) { this.all = value; return this; }

    public UploadsListParams build() { return new UploadsListParams(limit, cursor, all); }
  }
}
