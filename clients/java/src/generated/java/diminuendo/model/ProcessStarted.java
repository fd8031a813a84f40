// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The gateway has started a command in the workspace.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param processId ID of a process that the gateway runs for a session.
 * @param purpose {@code setup} is the {@code setupCommand} of the session's repository. The first turn waits for it.
 * @param command The command line.
 */
public record ProcessStarted(
    String sessionId,
    long seq,
    long ts,
    String processId,
    String purpose,
    String command) implements DurableEvent, SessionStreamEvent {
  /** Always {@code process.started}. */
  @JsonProperty("type") public String type() { return "process.started"; }
}
