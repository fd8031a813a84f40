// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A landing of this session was started or has changed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param landing The progress of a landing.
 */
public record LandingUpdated(
    String sessionId,
    long seq,
    long ts,
    LandingStatus landing) implements DurableEvent, SessionStreamEvent {
  /** Always {@code landing.updated}. */
  @JsonProperty("type") public String type() { return "landing.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private LandingStatus landing;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** The progress of a landing. */
    public Builder landing(LandingStatus value) { this.landing = value; return this; }

    public LandingUpdated build() { return new LandingUpdated(sessionId, seq, ts, landing); }
  }
}
