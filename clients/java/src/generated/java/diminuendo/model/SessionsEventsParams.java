// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/events</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param afterSeq Return only events after this sequence number. Ignored if {@code cursor} or {@code Last-Event-ID} is given. Optional.
 * @param epoch Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are
 * returned. Optional.
 */
public record SessionsEventsParams(
    Long limit,
    String cursor,
    Long afterSeq,
    String epoch) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private Long afterSeq;
    private String epoch;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Return only events after this sequence number. Ignored if {@code cursor} or {@code Last-Event-ID} is given. Optional. */
    public Builder afterSeq(long value) { this.afterSeq = value; return this; }
    /**
     * Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are
     * returned. Optional.
     */
    public Builder epoch(String value) { this.epoch = value; return this; }

    public SessionsEventsParams build() { return new SessionsEventsParams(limit, cursor, afterSeq, epoch); }
  }
}
