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
}
