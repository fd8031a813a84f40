// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of the events of a room.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param lastSeq Sequence number of the last event of the room; 0 if there is none.
 * @param epoch Epoch of the room's log.
 */
public record RoomEventPage(
    List<RoomEvent> items,
    @JsonInclude String nextCursor,
    long lastSeq,
    String epoch) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<RoomEvent> items;
    private String nextCursor;
    private long lastSeq;
    private String epoch;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<RoomEvent> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Sequence number of the last event of the room; 0 if there is none. */
    public Builder lastSeq(long value) { this.lastSeq = value; return this; }
    /** Epoch of the room's log. */
    public Builder epoch(String value) { this.epoch = value; return this; }

    public RoomEventPage build() { return new RoomEventPage(items, nextCursor, lastSeq, epoch); }
  }
}
