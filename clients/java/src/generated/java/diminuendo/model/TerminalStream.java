// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A chunk of terminal output.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param terminalId ID of the terminal, unique within the session.
 * @param toolCallId Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it. Optional.
 * @param stream Output stream that the command wrote to. Values: {@code stdout}, {@code stderr}.
 * @param data Text to append to the output.
 */
public record TerminalStream(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String terminalId,
    String toolCallId,
    String stream,
    String data) implements DurableEvent, SessionStreamEvent {
  /** Always {@code terminal.stream}. */
  @JsonProperty("type") public String type() { return "terminal.stream"; }
}
