// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/rooms/{roomId}/events</code>.
 * @param event Names of the events to return, separated by commas; {@code *} for all. By default, pages have all events, and streams those of
 * {@code defaultSubscriptions}. Optional.
 * @param order Order of the events in pages. Values: {@code oldest}, {@code newest}. Default: {@code "oldest"}. Optional.
 * @param afterSeq Return only events after this sequence number. Ignored if {@code Last-Event-ID} is given. Optional.
 * @param epoch Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are returned. Optional.
 * @param roomToken A room token, for {@code EventSource}, which cannot send headers. It replaces {@code Authorization}. Any other token fails with {@code AUTH_FAILED}. Optional.
 * @param lastEventId Sequence number of the last event that the client has received. An empty value is ignored. Optional.
 */
public record RoomsEventsStreamParams(
    String event,
    String order,
    Long afterSeq,
    String epoch,
    String roomToken,
    Long lastEventId) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "RoomsEventsStreamParams[event=" + event + ", order=" + order + ", afterSeq=" + afterSeq + ", epoch=" + epoch + ", roomToken=" + (roomToken == null ? null : "***") + ", lastEventId=" + lastEventId + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String event;
    private String order;
    private Long afterSeq;
    private String epoch;
    private String roomToken;
    private Long lastEventId;

    private Builder() {}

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
    /** Sequence number of the last event that the client has received. An empty value is ignored. Optional. */
    public Builder lastEventId(long value) { this.lastEventId = value; return this; }

    public RoomsEventsStreamParams build() { return new RoomsEventsStreamParams(event, order, afterSeq, epoch, roomToken, lastEventId); }
  }
}
