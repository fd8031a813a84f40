// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The agent waits before it sends a request to its model again. The session stays {@code running}, and the turn can be steered and stopped.
 * Sent before each wait. The turn fails if the endpoint has not answered the request within {@code modelRetryTime}.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param reason Cause of the wait.
 * <ul>
 * <li>{@code overloaded}: the endpoint is overloaded or temporarily unavailable.
 * <li>{@code rate_limited}: the agent's key has reached a rate limit.
 * </ul>
 * @param retryAt Time at which the agent sends its request again, in Unix milliseconds.
 * @param message Explanation given by the endpoint. Absent if it gave none. Optional.
 */
public record AgentRetrying(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String reason,
    long retryAt,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code agent.retrying}. */
  @JsonProperty("type") public String type() { return "agent.retrying"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String reason;
    private long retryAt;
    private String message;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /**
     * Cause of the wait.
     * <ul>
     * <li>{@code overloaded}: the endpoint is overloaded or temporarily unavailable.
     * <li>{@code rate_limited}: the agent's key has reached a rate limit.
     * </ul>
     */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Time at which the agent sends its request again, in Unix milliseconds. */
    public Builder retryAt(long value) { this.retryAt = value; return this; }
    /** Explanation given by the endpoint. Absent if it gave none. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public AgentRetrying build() { return new AgentRetrying(sessionId, seq, ts, turnId, reason, retryAt, message); }
  }
}
