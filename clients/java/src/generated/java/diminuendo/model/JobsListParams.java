// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/jobs}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param state State of the jobs. All by default. See {@link JobState}. Optional.
 * @param type Type of the jobs. All by default. Optional.
 */
public record JobsListParams(
    Long limit,
    String cursor,
    String state,
    String type) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String state;
    private String type;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** State of the jobs. All by default. See {@link JobState}. Optional. */
    public Builder state(String value) { this.state = value; return this; }
    /** Type of the jobs. All by default. Optional. */
    public Builder type(String value) { this.type = value; return this; }

    public JobsListParams build() { return new JobsListParams(limit, cursor, state, type); }
  }
}
