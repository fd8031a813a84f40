// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A user changed the text of a queued turn, moved it, or withdrew it.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param order IDs of the queued turns after the change, in the order in which they will run.
 * @param changed The turn whose text was changed. Absent if no text was changed. Optional.
 * @param withdrawn The turn that was withdrawn. Absent if none was. Optional.
 * @param userId User who made the change.
 */
public record QueueUpdated(
    String sessionId,
    long seq,
    long ts,
    List<String> order,
    ChangedTurn changed,
    String withdrawn,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code queue.updated}. */
  @JsonProperty("type") public String type() { return "queue.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private List<String> order;
    private ChangedTurn changed;
    private String withdrawn;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** IDs of the queued turns after the change, in the order in which they will run. */
    public Builder order(List<String> value) { this.order = value; return this; }
    /** The turn whose text was changed. Absent if no text was changed. Optional. */
    public Builder changed(ChangedTurn value) { this.changed = value; return this; }
    /** The turn that was withdrawn. Absent if none was. Optional. */
    public Builder withdrawn(String value) { this.withdrawn = value; return this; }
    /** User who made the change. */
    public Builder userId(String value) { this.userId = value; return this; }

    public QueueUpdated build() { return new QueueUpdated(sessionId, seq, ts, order, changed, withdrawn, userId); }
  }
}
