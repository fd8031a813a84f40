// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * The reason why a session holds its queue.
 * <p>The session waits for a person if the agent reports a limit without a time, because the gateway never guesses one. It also does so after
 * three attempts to continue, a minute apart, have failed before the agent has called a tool. With {@code signIn} or {@code credits}, it pauses only if
 * other turns are queued, and resuming repeats the prompt unless the agent had begun to work on it. Other failures, such as a passing 429,
 * cause no pause.
 * <p>Unless a reset is still ahead, a new prompt resumes the session, and runs after the turns that wait. A turn with {@code whenBusy: "interrupt"}
 * starts at once and replaces the interrupted work. A rewind, a new conversation, archiving, and the removal of the member withdraw that
 * work, and a fork does not inherit it. The pause survives a move to another worker. The notification {@code turnEnded} follows only the real end
 * of the work.
 * @param reason {@code usageLimit}: a subscription's limit is reached. {@code signIn}: the agent's sign-in has failed. {@code credits}: the provider's credits are used up.
 * @param resumesAt Time at which the session continues by itself. Absent if it waits for a person. Optional.
 * @param limit Name of the limit that is reached, for example {@code 5-hour limit}. Absent if the agent does not report it. Optional.
 * @param resetsAt Time at which the limit resets. Absent if the agent does not report it. Optional.
 * @param turnId Turn that will continue the interrupted work, before the queued turns. It is not listed among them, but {@code withdraw_turn} accepts it.
 * Absent if no work will be continued. Optional.
 */
public record SessionPause(
    String reason,
    Instant resumesAt,
    String limit,
    Instant resetsAt,
    String turnId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reason;
    private Instant resumesAt;
    private String limit;
    private Instant resetsAt;
    private String turnId;

    private Builder() {}

    /** {@code usageLimit}: a subscription's limit is reached. {@code signIn}: the agent's sign-in has failed. {@code credits}: the provider's credits are used up. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Time at which the session continues by itself. Absent if it waits for a person. Optional. */
    public Builder resumesAt(Instant value) { this.resumesAt = value; return this; }
    /** Name of the limit that is reached, for example {@code 5-hour limit}. Absent if the agent does not report it. Optional. */
    public Builder limit(String value) { this.limit = value; return this; }
    /** Time at which the limit resets. Absent if the agent does not report it. Optional. */
    public Builder resetsAt(Instant value) { this.resetsAt = value; return this; }
    /**
     * Turn that will continue the interrupted work, before the queued turns. It is not listed among them, but {@code withdraw_turn} accepts it.
     * Absent if no work will be continued. Optional.
     */
    public Builder turnId(String value) { this.turnId = value; return this; }

    public SessionPause build() { return new SessionPause(reason, resumesAt, limit, resetsAt, turnId); }
  }
}
