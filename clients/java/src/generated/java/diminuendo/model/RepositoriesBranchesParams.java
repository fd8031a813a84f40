// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/repositories/{repositoryId}/branches</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param includeRemote Whether to add the branches of a folder's remotes as last fetched, such as {@code origin/login}. Only development mode has them. Default: {@code false}. Optional.
 */
public record RepositoriesBranchesParams(
    Long limit,
    String cursor,
    Boolean includeRemote) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Boolean includeRemote;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Whether to add the branches of a folder's remotes as last fetched, such as {@code origin/login}. Only development mode has them. Default: {@code false}. Optional. */
    public Builder includeRemote(boolean value) { this.includeRemote = value; return this; }

    public RepositoriesBranchesParams build() { return new RepositoriesBranchesParams(limit, cursor, includeRemote); }
  }
}
