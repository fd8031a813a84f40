// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The progress of a landing.
 * @param id ID of a landing, assigned by the gateway.
 * @param state State of a landing. The last three are final.
 * <ul>
 * <li>{@code queued}: it waits for other landings of the same repository and base.
 * <li>{@code waiting}: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
 * <li>{@code working}: the session's agent does its task.
 * <li>{@code testing}: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
 * <li>{@code reviewing}: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
 * <li>{@code repairing}: the session's agent resolves conflicts, or works on failures and comments.
 * <li>{@code checking}: the work is being pushed, or its pull request waits for checks and reviews.
 * <li>{@code merging}: the gateway writes the base, or the server's merge queue has the pull request.
 * <li>{@code held}: a person has to approve or stop it.
 * <li>{@code landed}: the base has the work.
 * <li>{@code ready}: the checks of the pull request have passed, and {@code stopBeforeMerge} leaves it open.
 * <li>{@code stopped}: it has ended without a merge.
 * </ul> See {@link LandingState}.
 * @param reason Present while it is held or waiting. See {@link HoldReason}. Optional.
 * @param message Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text. Optional.
 * @param round Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary.
 * @param maxRounds Maximum of {@code round}.
 */
public record LandingStatus(
    String id,
    String state,
    String reason,
    String message,
    long round,
    long maxRounds) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String state;
    private String reason;
    private String message;
    private long round;
    private long maxRounds;

    private Builder() {}

    /** ID of a landing, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /**
     * State of a landing. The last three are final.
     * <ul>
     * <li>{@code queued}: it waits for other landings of the same repository and base.
     * <li>{@code waiting}: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
     * <li>{@code working}: the session's agent does its task.
     * <li>{@code testing}: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
     * <li>{@code reviewing}: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
     * <li>{@code repairing}: the session's agent resolves conflicts, or works on failures and comments.
     * <li>{@code checking}: the work is being pushed, or its pull request waits for checks and reviews.
     * <li>{@code merging}: the gateway writes the base, or the server's merge queue has the pull request.
     * <li>{@code held}: a person has to approve or stop it.
     * <li>{@code landed}: the base has the work.
     * <li>{@code ready}: the checks of the pull request have passed, and {@code stopBeforeMerge} leaves it open.
     * <li>{@code stopped}: it has ended without a merge.
     * </ul> See {@link LandingState}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /** Present while it is held or waiting. See {@link HoldReason}. Optional. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary. */
    public Builder round(long value) { this.round = value; return this; }
    /** Maximum of {@code round}. */
    public Builder maxRounds(long value) { this.maxRounds = value; return this; }

    public LandingStatus build() { return new LandingStatus(id, state, reason, message, round, maxRounds); }
  }
}
