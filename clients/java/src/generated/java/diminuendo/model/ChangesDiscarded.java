// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has discarded changes of a file.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param discardId ID of a discard, assigned by the gateway.
 * @param path Path of the file in the review.
 * @param oldPath Path to which a renamed file has returned. Optional.
 * @param hunk Present if only this hunk was discarded. Optional.
 * @param before Checkpoint before the discard.
 * @param after Checkpoint after the discard.
 * @param userId User who discarded the changes.
 */
public record ChangesDiscarded(
    String sessionId,
    long seq,
    long ts,
    String discardId,
    String path,
    String oldPath,
    HunkRange hunk,
    String before,
    String after,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code changes.discarded}. */
  @JsonProperty("type") public String type() { return "changes.discarded"; }
}
