// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The session has lost its worker, which may have had changes that were not stored yet. It continues with the files that were stored last.
 * No event is lost, but file versions and checkpoints of the events between {@code afterSeq} and this one may be missing.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param afterSeq The files include the effects of all events up to this one.
 * @param storedAt The files include all changes before this time. Absent if nothing was stored. Optional.
 */
public record FilesLost(
    String sessionId,
    long seq,
    long ts,
    long afterSeq,
    Long storedAt) implements DurableEvent, SessionStreamEvent {
  /** Always {@code files_lost}. */
  @JsonProperty("type") public String type() { return "files_lost"; }
}
