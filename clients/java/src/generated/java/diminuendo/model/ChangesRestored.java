// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has undone a discard.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param discardId ID of a discard, assigned by the gateway.
 * @param path Path of the file, as in {@code changes.discarded}.
 * @param userId User who undid the discard.
 */
public record ChangesRestored(
    String sessionId,
    long seq,
    long ts,
    String discardId,
    String path,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code changes.restored}. */
  @JsonProperty("type") public String type() { return "changes.restored"; }
}
