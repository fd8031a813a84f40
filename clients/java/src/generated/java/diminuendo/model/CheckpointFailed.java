// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A checkpoint could not be taken, or a rewind could not restore one. The turn is not affected. A rewind to this point restores the
 * versions of files only. Also sent if a rewind has replaced a damaged repository.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn before or after which it was to be taken. Absent between turns. Optional.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 */
public record CheckpointFailed(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code checkpoint.failed}. */
  @JsonProperty("type") public String type() { return "checkpoint.failed"; }
}
