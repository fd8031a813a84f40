// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A chunk of a tool call's input, sent while the agent writes it.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param delta Text to append to the input.
 */
public record ToolCallDelta(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String toolCallId,
    String delta) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tool_call_delta}. */
  @JsonProperty("type") public String type() { return "tool_call_delta"; }
}
