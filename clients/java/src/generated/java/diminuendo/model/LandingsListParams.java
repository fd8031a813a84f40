// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/landings}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param sessionId Lists only the landings of this session. Optional.
 * @param job Lists only the landings of this job. Optional.
 * @param open If true, lists only landings that have not ended, including held ones. Default: {@code false}. Optional.
 */
public record LandingsListParams(
    Long limit,
    String cursor,
    String sessionId,
    String job,
    Boolean open) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String sessionId;
    private String job;
    private Boolean open;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Lists only the landings of this session. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Lists only the landings of this job. Optional. */
    public Builder job(String value) { this.job = value; return this; }
    /** If true, lists only landings that have not ended, including held ones. Default: {@code false}. Optional. */
    public Builder open(boolean value) { this.open = value; return this; }

    public LandingsListParams build() { return new LandingsListParams(limit, cursor, sessionId, job, open); }
  }
}
