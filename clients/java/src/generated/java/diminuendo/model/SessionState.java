// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The status of a session changed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param status The new status. See {@link SessionStatus}.
 * @param previous The status before the change. See {@link SessionStatus}.
 * @param reason Reason for the change: {@code gateway_restarted}, an error code, or another short identifier such as {@code idle}. Optional.
 */
public record SessionState(
    String sessionId,
    long seq,
    long ts,
    String status,
    String previous,
    String reason) implements DurableEvent, SessionStreamEvent {
  /** Always {@code session_state}. */
  @JsonProperty("type") public String type() { return "session_state"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String status;
    private String previous;
    private String reason;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** The new status. See {@link SessionStatus}. */
    public Builder status(String value) { this.status = value; return this; }
    /** The status before the change. See {@link SessionStatus}. */
    public Builder previous(String value) { this.previous = value; return this; }
    /** Reason for the change: {@code gateway_restarted}, an error code, or another short identifier such as {@code idle}. Optional. */
    public Builder reason(String value) { this.reason = value; return this; }

    public SessionState build() { return new SessionState(sessionId, seq, ts, status, previous, reason); }
  }
}
