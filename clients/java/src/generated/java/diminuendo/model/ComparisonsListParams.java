// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/comparisons}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param sessionId Lists only comparisons that began in this session, or have it as an attempt. Optional.
 * @param state Lists only comparisons in this state. See {@link ComparisonState}. Optional.
 */
public record ComparisonsListParams(
    Long limit,
    String cursor,
    String sessionId,
    String state) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String sessionId;
    private String state;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Lists only comparisons that began in this session, or have it as an attempt. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Lists only comparisons in this state. See {@link ComparisonState}. Optional. */
    public Builder state(String value) { this.state = value; return this; }

    public ComparisonsListParams build() { return new ComparisonsListParams(limit, cursor, sessionId, state); }
  }
}
