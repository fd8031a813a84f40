// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A comparison that began in this session was started or has changed. Read the comparison for its results.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param comparisonId ID of a comparison, assigned by the gateway.
 * @param state State of a comparison.
 * <ul>
 * <li>{@code running}: at least one attempt has not ended.
 * <li>{@code testing}: all attempts have ended, and test runs remain.
 * <li>{@code ready}: the results are complete.
 * <li>{@code stopped}: a user has stopped it.
 * <li>{@code kept}: a user has kept one attempt.
 * </ul> See {@link ComparisonState}.
 */
public record ComparisonUpdated(
    String sessionId,
    long seq,
    long ts,
    String comparisonId,
    String state) implements DurableEvent, SessionStreamEvent {
  /** Always {@code comparison.updated}. */
  @JsonProperty("type") public String type() { return "comparison.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String comparisonId;
    private String state;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** ID of a comparison, assigned by the gateway. */
    public Builder comparisonId(String value) { this.comparisonId = value; return this; }
    /**
     * State of a comparison.
     * <ul>
     * <li>{@code running}: at least one attempt has not ended.
     * <li>{@code testing}: all attempts have ended, and test runs remain.
     * <li>{@code ready}: the results are complete.
     * <li>{@code stopped}: a user has stopped it.
     * <li>{@code kept}: a user has kept one attempt.
     * </ul> See {@link ComparisonState}.
     */
    public Builder state(String value) { this.state = value; return this; }

    public ComparisonUpdated build() { return new ComparisonUpdated(sessionId, seq, ts, comparisonId, state); }
  }
}
