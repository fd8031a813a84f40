// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * Properties of a tool call changed before it ended. Each field that is present replaces the earlier value. If a tool
 * call changes faster than clients can read, fewer updates are sent; the latest state always follows.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param title Human-readable title of the tool call. Optional.
 * @param kind Category of a tool, for choosing an icon or applying a policy. See {@link ToolKind}. Optional.
 * @param status {@code pending} until the tool runs, then {@code in_progress}. Optional.
 * @param input Input of the tool as known so far. Optional.
 * @param locations Files that the tool call works on. Optional.
 * @param content Everything that the tool has produced for display so far. Optional.
 * @param output Everything that the tool has returned so far. Optional.
 * @param allowedByRule True if the gateway has allowed the tool call without a request, because a user chose earlier to always allow such calls. Optional.
 */
public record ToolCallUpdate(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String toolCallId,
    String title,
    String kind,
    String status,
    JsonNode input,
    List<ToolLocation> locations,
    List<ToolContent> content,
    JsonNode output,
    Boolean allowedByRule) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tool_call_update}. */
  @JsonProperty("type") public String type() { return "tool_call_update"; }
}
