// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/events</code>.
 * @param afterSeq Return only events after this sequence number. Ignored if {@code cursor} or {@code Last-Event-ID} is given. Optional.
 * @param epoch Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are
 * returned. Optional.
 * @param lastEventId Sequence number of the last event that the client has received. An empty value is ignored. Optional.
 */
public record SessionsEventsStreamParams(
    Long afterSeq,
    String epoch,
    Long lastEventId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long afterSeq;
    private String epoch;
    private Long lastEventId;

    private Builder() {}

    /** Return only events after this sequence number. Ignored if {@code cursor} or {@code Last-Event-ID} is given. Optional. */
    public Builder afterSeq(long value) { this.afterSeq = value; return this; }
    /**
     * Epoch of the log that {@code afterSeq} or {@code Last-Event-ID} refers to. If the log has a different epoch now, all its events are
     * returned. Optional.
     */
    public Builder epoch(String value) { this.epoch = value; return this; }
    /** Sequence number of the last event that the client has received. An empty value is ignored. Optional. */
    public Builder lastEventId(long value) { this.lastEventId = value; return this; }

    public SessionsEventsStreamParams build() { return new SessionsEventsStreamParams(afterSeq, epoch, lastEventId); }
  }
}
