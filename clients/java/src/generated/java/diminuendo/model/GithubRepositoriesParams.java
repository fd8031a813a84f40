// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/github/repositories}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param query Return only repositories whose {@code owner/name} contains this text. Case does not matter. Optional.
 */
public record GithubRepositoriesParams(
    Long limit,
    String cursor,
    String query) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String query;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Return only repositories whose {@code owner/name} contains this text. Case does not matter. Optional. */
    public Builder query(String value) { this.query = value; return this; }

    public GithubRepositoriesParams build() { return new GithubRepositoriesParams(limit, cursor, query); }
  }
}
