// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/skills}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param projectId Project whose agents {@code enabled} refers to. Optional.
 * @param sessionId Session whose agent {@code enabled} refers to. Optional.
 */
public record SkillsListParams(
    Long limit,
    String cursor,
    String projectId,
    String sessionId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String projectId;
    private String sessionId;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Project whose agents {@code enabled} refers to. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Session whose agent {@code enabled} refers to. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public SkillsListParams build() { return new SkillsListParams(limit, cursor, projectId, sessionId); }
  }
}
