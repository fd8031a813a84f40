// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/changes</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param scope State that the files are compared with.
 * <ul>
 * <li>{@code branch}: the merge base with the branch that the session began from. These are the changes of the session.
 * <li>{@code push}: like {@code branch}, but before the {@code unpushed} commits. A push of all work would publish these changes.
 * <li>{@code uncommitted}: HEAD.
 * <li>{@code turn}: the start of the turn {@code turnId} is compared with its end.
 * <li>{@code since}: the earlier {@code checkpoint}. Changes that an update from the base has brought are left out. Where they conflict with the checkpoint, the tree {@code from} has conflict markers, so that the changes show the resolution.
 * </ul>
 * <p>Default: {@code "branch"}. Optional.
 * @param turnId The turn. Required for the scope {@code turn}, and rejected for others. Optional.
 * @param checkpoint The {@code checkpoint} of earlier changes. Required for the scope {@code since}, and rejected for others. Optional.
 * @param ignoreWhitespace If true, lines that differ only in whitespace are not counted. Their files are still listed. Default: {@code false}. Optional.
 * @param fetch If false, the base is used as it was last fetched, which is faster. The scopes {@code uncommitted} and {@code turn} never fetch it. Default: {@code true}. Optional.
 * @param takeCheckpoint If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it. Default: {@code true}. Optional.
 */
public record SessionChangesListParams(
    Long limit,
    String cursor,
    String scope,
    String turnId,
    String checkpoint,
    Boolean ignoreWhitespace,
    Boolean fetch,
    Boolean takeCheckpoint) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String scope;
    private String turnId;
    private String checkpoint;
    private Boolean ignoreWhitespace;
    private Boolean fetch;
    private Boolean takeCheckpoint;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /**
     * State that the files are compared with.
     * <ul>
     * <li>{@code branch}: the merge base with the branch that the session began from. These are the changes of the session.
     * <li>{@code push}: like {@code branch}, but before the {@code unpushed} commits. A push of all work would publish these changes.
     * <li>{@code uncommitted}: HEAD.
     * <li>{@code turn}: the start of the turn {@code turnId} is compared with its end.
     * <li>{@code since}: the earlier {@code checkpoint}. Changes that an update from the base has brought are left out. Where they conflict with the checkpoint, the tree {@code from} has conflict markers, so that the changes show the resolution.
     * </ul>
     * <p>Default: {@code "branch"}. Optional.
     */
    public Builder scope(String value) { this.scope = value; return this; }
    /** The turn. Required for the scope {@code turn}, and rejected for others. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The {@code checkpoint} of earlier changes. Required for the scope {@code since}, and rejected for others. Optional. */
    public Builder checkpoint(String value) { this.checkpoint = value; return this; }
    /** If true, lines that differ only in whitespace are not counted. Their files are still listed. Default: {@code false}. Optional. */
    public Builder ignoreWhitespace(boolean value) { this.ignoreWhitespace = value; return this; }
    /** If false, the base is used as it was last fetched, which is faster. The scopes {@code uncommitted} and {@code turn} never fetch it. Default: {@code true}. Optional. */
    public Builder fetch(boolean value) { this.fetch = value; return this; }
    /** If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it. Default: {@code true}. Optional. */
    public Builder takeCheckpoint(boolean value) { this.takeCheckpoint = value; return this; }

    public SessionChangesListParams build() { return new SessionChangesListParams(limit, cursor, scope, turnId, checkpoint, ignoreWhitespace, fetch, takeCheckpoint); }
  }
}
