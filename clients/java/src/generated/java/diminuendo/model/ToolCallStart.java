// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The agent announced a tool call. {@code tool_call} follows when the input is complete.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param toolName Name of the tool.
 * @param title Human-readable title of the tool call. Optional.
 * @param kind Category of a tool, for choosing an icon or applying a policy. See {@link ToolKind}. Optional.
 * @param parentToolCallId Tool call that started the sub-agent which makes this call. Absent for calls of the agent itself. If the sub-agent works in the
 * background, that tool call may have ended, also in an earlier turn. Optional.
 */
public record ToolCallStart(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String toolCallId,
    String toolName,
    String title,
    String kind,
    String parentToolCallId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tool_call_start}. */
  @JsonProperty("type") public String type() { return "tool_call_start"; }
}
