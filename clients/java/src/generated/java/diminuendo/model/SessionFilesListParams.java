// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/files</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param path Path of the folder, relative to the workspace. Empty for the workspace itself. Default: {@code ""}. Optional.
 * @param depth Number of folder levels to list. 1 lists only the direct entries of the folder. Default: {@code 1}. Optional.
 */
public record SessionFilesListParams(
    Long limit,
    String cursor,
    String path,
    Long depth) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String path;
    private Long depth;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Path of the folder, relative to the workspace. Empty for the workspace itself. Default: {@code ""}. Optional. */
    public Builder path(String value) { this.path = value; return this; }
    /** Number of folder levels to list. 1 lists only the direct entries of the folder. Default: {@code 1}. Optional. */
    public Builder depth(long value) { this.depth = value; return this; }

    public SessionFilesListParams build() { return new SessionFilesListParams(limit, cursor, path, depth); }
  }
}
