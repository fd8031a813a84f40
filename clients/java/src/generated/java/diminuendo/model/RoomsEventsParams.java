// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/rooms/{roomId}/events</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param event Names of the events to return, separated by commas; {@code *} for all. By default, pages have all events, and streams those of
 * {@code defaultSubscriptions}. Optional.
 * @param order Order of the events in pages. Values: {@code oldest}, {@code newest}. Default: {@code "oldest"}. Optional.
 * @param afterSeq Return only events after this sequence number. Ignored if {@code Last-Event-ID} is given. Optional.
 * @param epoch Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are returned. Optional.
 * @param roomToken A room token, for {@code EventSource}, which cannot send headers. It replaces {@code Authorization}. Any other token fails with {@code AUTH_FAILED}. Optional.
 */
public record RoomsEventsParams(
    Long limit,
    String cursor,
    String event,
    String order,
    Long afterSeq,
    String epoch,
    String roomToken) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "RoomsEventsParams[limit=" + limit + ", cursor=" + cursor + ", event=" + event + ", order=" + order + ", afterSeq=" + afterSeq + ", epoch=" + epoch + ", roomToken=" + (roomToken == null ? null : "***") + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String event;
    private String order;
    private Long afterSeq;
    private String epoch;
    private String roomToken;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /**
     * Names of the events to return, separated by commas; {@code *} for all. By default, pages have all events, and streams those of
     * {@code defaultSubscriptions}. Optional.
     */
    public Builder event(String value) { this.event = value; return this; }
    /** Order of the events in pages. Values: {@code oldest}, {@code newest}. Default: {@code "oldest"}. Optional. */
    public Builder order(String value) { this.order = value; return this; }
    /** Return only events after this sequence number. Ignored if {@code Last-Event-ID} is given. Optional. */
    public Builder afterSeq(long value) { this.afterSeq = value; return this; }
    /** Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are returned. Optional. */
    public Builder epoch(String value) { this.epoch = value; return this; }
    /** A room token, for {@code EventSource}, which cannot send headers. It replaces {@code Authorization}. Any other token fails with {@code AUTH_FAILED}. Optional. */
    public Builder roomToken(String value) { this.roomToken = value; return this; }

    public RoomsEventsParams build() { return new RoomsEventsParams(limit, cursor, event, order, afterSeq, epoch, roomToken); }
  }
}
