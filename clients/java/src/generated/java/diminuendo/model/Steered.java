// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user sent guidance to the agent during the turn.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param content The guidance.
 * @param userId User who sent the guidance.
 */
public record Steered(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String content,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code steered}. */
  @JsonProperty("type") public String type() { return "steered"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String content;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The guidance. */
    public Builder content(String value) { this.content = value; return this; }
    /** User who sent the guidance. */
    public Builder userId(String value) { this.userId = value; return this; }

    public Steered build() { return new Steered(sessionId, seq, ts, turnId, content, userId); }
  }
}
