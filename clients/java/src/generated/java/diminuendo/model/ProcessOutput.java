// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Output of a running command, without secrets.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param processId ID of a process that the gateway runs for a session.
 * @param data Next part of the standard output and standard error.
 */
public record ProcessOutput(
    String sessionId,
    long seq,
    long ts,
    String processId,
    String data) implements DurableEvent, SessionStreamEvent {
  /** Always {@code process.output}. */
  @JsonProperty("type") public String type() { return "process.output"; }
}
