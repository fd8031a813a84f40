// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A tool call succeeded.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param output Value returned by the tool; null if it returned none.
 * @param content Output of the tool for display. Optional.
 * @param durationMs Duration of the tool call in milliseconds. Optional.
 * @param inBackground True if the call has only started a command or sub-agent, which continues in the background. Optional.
 */
public record ToolResult(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String toolCallId,
    JsonNode output,
    List<ToolContent> content,
    Long durationMs,
    Boolean inBackground) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tool_result}. */
  @JsonProperty("type") public String type() { return "tool_result"; }
}
