// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The agent finished reasoning.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param text The complete reasoning text since {@code thinking.start}.
 */
public record ThinkingComplete(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String text) implements DurableEvent, SessionStreamEvent {
  /** Always {@code thinking.complete}. */
  @JsonProperty("type") public String type() { return "thinking.complete"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String text;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The complete reasoning text since {@code thinking.start}. */
    public Builder text(String value) { this.text = value; return this; }

    public ThinkingComplete build() { return new ThinkingComplete(sessionId, seq, ts, turnId, text); }
  }
}
