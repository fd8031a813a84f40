// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The agent's plan changed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param entries All steps of the plan. They replace the earlier plan.
 */
public record PlanUpdated(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    List<PlanEntry> entries) implements DurableEvent, SessionStreamEvent {
  /** Always {@code plan.updated}. */
  @JsonProperty("type") public String type() { return "plan.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private List<PlanEntry> entries;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** All steps of the plan. They replace the earlier plan. */
    public Builder entries(List<PlanEntry> value) { this.entries = value; return this; }

    public PlanUpdated build() { return new PlanUpdated(sessionId, seq, ts, turnId, entries); }
  }
}
