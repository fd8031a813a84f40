// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/sessions}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param includeArchived If true, archived sessions are included. Default: {@code false}. Optional.
 * @param projectId Return only sessions of this project. Optional.
 * @param query Return only sessions whose name contains each word of this text. Case and accents do not matter. Optional.
 * @param idPrefix Return only sessions whose ID begins with this text, in any case. Optional.
 */
public record SessionsListParams(
    Long limit,
    String cursor,
    Boolean includeArchived,
    String projectId,
    String query,
    String idPrefix) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Boolean includeArchived;
    private String projectId;
    private String query;
    private String idPrefix;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** If true, archived sessions are included. Default: {@code false}. Optional. */
    public Builder includeArchived(boolean value) { this.includeArchived = value; return this; }
    /** Return only sessions of this project. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Return only sessions whose name contains each word of this text. Case and accents do not matter. Optional. */
    public Builder query(String value) { this.query = value; return this; }
    /** Return only sessions whose ID begins with this text, in any case. Optional. */
    public Builder idPrefix(String value) { this.idPrefix = value; return this; }

    public SessionsListParams build() { return new SessionsListParams(limit, cursor, includeArchived, projectId, query, idPrefix); }
  }
}
