// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * The agent called a tool.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param toolName Name of the tool.
 * @param input Complete input of the tool.
 * @param locations Files that the tool call works on. Optional.
 */
public record ToolCall(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String toolCallId,
    String toolName,
    JsonNode input,
    List<ToolLocation> locations) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tool_call}. */
  @JsonProperty("type") public String type() { return "tool_call"; }
}
