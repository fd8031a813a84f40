// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/files/history</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param path Path of the file, relative to the workspace.
 */
public record SessionFilesHistoryParams(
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
    /** Path of the file, relative to the workspace. */
    public Builder path(String value) { this.path = value; return this; }

    public SessionFilesHistoryParams build() { return new SessionFilesHistoryParams(limit, cursor, Objects.requireNonNull(path, "path is required")); }
  }
}
