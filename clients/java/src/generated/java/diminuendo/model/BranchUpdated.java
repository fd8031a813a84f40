// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has updated the session's branch from another one, or has continued or aborted an unfinished operation of git.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param commit Commit that is checked out afterwards.
 * @param how Step that was taken. Values: {@code merge}, {@code rebase}, {@code continue}, {@code abort}.
 * @param branch The other branch, with the name of its remote if it has one. Absent for {@code continue} and {@code abort}. Optional.
 * @param hasConflicts Whether files have conflicts afterwards.
 * @param userId User who made the update.
 * @param doneBy {@code gateway} if the gateway has done it on behalf of {@code userId}, as in a landing or an automation. Optional.
 */
public record BranchUpdated(
    String sessionId,
    long seq,
    long ts,
    String commit,
    String how,
    String branch,
    boolean hasConflicts,
    String userId,
    String doneBy) implements DurableEvent, SessionStreamEvent {
  /** Always {@code branch.updated}. */
  @JsonProperty("type") public String type() { return "branch.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String commit;
    private String how;
    private String branch;
    private boolean hasConflicts;
    private String userId;
    private String doneBy;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Commit that is checked out afterwards. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Step that was taken. Values: {@code merge}, {@code rebase}, {@code continue}, {@code abort}. */
    public Builder how(String value) { this.how = value; return this; }
    /** The other branch, with the name of its remote if it has one. Absent for {@code continue} and {@code abort}. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Whether files have conflicts afterwards. */
    public Builder hasConflicts(boolean value) { this.hasConflicts = value; return this; }
    /** User who made the update. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** {@code gateway} if the gateway has done it on behalf of {@code userId}, as in a landing or an automation. Optional. */
    public Builder doneBy(String value) { this.doneBy = value; return this; }

    public BranchUpdated build() { return new BranchUpdated(sessionId, seq, ts, commit, how, branch, hasConflicts, userId, doneBy); }
  }
}
