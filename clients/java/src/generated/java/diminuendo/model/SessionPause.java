// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * The reason why a session holds its queue.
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
