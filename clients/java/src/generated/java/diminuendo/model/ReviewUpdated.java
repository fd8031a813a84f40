// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A review of this session was started or has changed. Read the review for its findings.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param reviewId ID of a review, assigned by the gateway.
 * @param state State of a review.
 * <ul>
 * <li>{@code reviewing}: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
 * <li>{@code waiting}: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
 * <li>{@code testing}: the gateway runs the tests of the findings.
 * <li>{@code ready}: the results are complete.
 * <li>{@code fixing}: the author has received findings, and its turn has not ended.
 * <li>{@code confirming}: the gateway runs the reviewer's tests on the present files.
 * <li>{@code stopped}: a user has stopped it before its findings were tested.
 * <li>{@code failed}: it has no findings, and {@code message} has the reason.
 * </ul> See {@link ReviewState}.
 */
public record ReviewUpdated(
    String sessionId,
    long seq,
    long ts,
    String reviewId,
    String state) implements DurableEvent, SessionStreamEvent {
  /** Always {@code review.updated}. */
  @JsonProperty("type") public String type() { return "review.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String reviewId;
    private String state;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** ID of a review, assigned by the gateway. */
    public Builder reviewId(String value) { this.reviewId = value; return this; }
    /**
     * State of a review.
     * <ul>
     * <li>{@code reviewing}: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
     * <li>{@code waiting}: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
     * <li>{@code testing}: the gateway runs the tests of the findings.
     * <li>{@code ready}: the results are complete.
     * <li>{@code fixing}: the author has received findings, and its turn has not ended.
     * <li>{@code confirming}: the gateway runs the reviewer's tests on the present files.
     * <li>{@code stopped}: a user has stopped it before its findings were tested.
     * <li>{@code failed}: it has no findings, and {@code message} has the reason.
     * </ul> See {@link ReviewState}.
     */
    public Builder state(String value) { this.state = value; return this; }

    public ReviewUpdated build() { return new ReviewUpdated(sessionId, seq, ts, reviewId, state); }
  }
}
