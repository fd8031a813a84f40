// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of a session's event log.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param lastSeq Sequence number of the newest event in the log. 0 if the log is empty.
 * @param epoch Epoch of the log that {@code seq} and {@code lastSeq} refer to.
 */
public record EventPage(
    List<DurableEvent> items,
    @JsonInclude String nextCursor,
    long lastSeq,
    String epoch) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<DurableEvent> items;
    private String nextCursor;
    private long lastSeq;
    private String epoch;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<DurableEvent> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Sequence number of the newest event in the log. 0 if the log is empty. */
    public Builder lastSeq(long value) { this.lastSeq = value; return this; }
    /** Epoch of the log that {@code seq} and {@code lastSeq} refer to. */
    public Builder epoch(String value) { this.epoch = value; return this; }

    public EventPage build() { return new EventPage(items, nextCursor, lastSeq, epoch); }
  }
}
