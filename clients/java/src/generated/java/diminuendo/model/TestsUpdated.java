// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The test run of this session was started or has ended. Read it for its output.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param status Status of a test run.
 * <ul>
 * <li>{@code pending}, {@code running}: it has not ended.
 * <li>{@code passed}, {@code failed}: the result of the test command.
 * <li>{@code incompatible}: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
 * <li>{@code timed_out}: the command exceeded the repository's {@code testTimeLimitMs}.
 * <li>{@code error}: the command could not run, for example because the set-up failed, or its failure did not repeat.
 * <li>{@code cancelled}: it was stopped, or one of its attempts did not complete.
 * </ul> See {@link TestRunStatus}.
 */
public record TestsUpdated(
    String sessionId,
    long seq,
    long ts,
    String status) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tests.updated}. */
  @JsonProperty("type") public String type() { return "tests.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String status;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /**
     * Status of a test run.
     * <ul>
     * <li>{@code pending}, {@code running}: it has not ended.
     * <li>{@code passed}, {@code failed}: the result of the test command.
     * <li>{@code incompatible}: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
     * <li>{@code timed_out}: the command exceeded the repository's {@code testTimeLimitMs}.
     * <li>{@code error}: the command could not run, for example because the set-up failed, or its failure did not repeat.
     * <li>{@code cancelled}: it was stopped, or one of its attempts did not complete.
     * </ul> See {@link TestRunStatus}.
     */
    public Builder status(String value) { this.status = value; return this; }

    public TestsUpdated build() { return new TestsUpdated(sessionId, seq, ts, status); }
  }
}
