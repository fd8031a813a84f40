// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A command of {@code process.started} has ended.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param processId ID of a process that the gateway runs for a session.
 * @param exitCode Exit code; null if the command was killed or could not be started.
 * @param message Reason why there is no exit code. Optional.
 */
public record ProcessExited(
    String sessionId,
    long seq,
    long ts,
    String processId,
    @JsonInclude Long exitCode,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code process.exited}. */
  @JsonProperty("type") public String type() { return "process.exited"; }
}
