// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Position of an event that was sent to a room.
 * @param seq Sequence number of the event in the log of the room.
 * @param epoch Epoch of the room's log.
 * @param ts Time of the event.
 * @param duplicate True if the {@code clientEventId} was used before. No new event was sent; {@code seq} names the earlier one.
 */
public record SentRoomEvent(
    long seq,
    String epoch,
    long ts,
    boolean duplicate) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long seq;
    private String epoch;
    private long ts;
    private boolean duplicate;

    private Builder() {}

    /** Sequence number of the event in the log of the room. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Epoch of the room's log. */
    public Builder epoch(String value) { this.epoch = value; return this; }
    /** Time of the event. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** True if the {@code clientEventId} was used before. No new event was sent; {@code seq} names the earlier one. */
    public Builder duplicate(boolean value) { this.duplicate = value; return this; }

    public SentRoomEvent build() { return new SentRoomEvent(seq, epoch, ts, duplicate); }
  }
}
