// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * The agent asks for permission. The session is {@code waiting} until the request is answered with {@code answer_question}.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param requestId ID of a question or permission request from an agent. Unique within the session.
 * @param toolCallId Tool call that needs the permission. Optional.
 * @param title Human-readable title of the action that needs the permission.
 * @param toolName Name of the tool that needs the permission. Optional.
 * @param kind Kind of the tool that needs the permission. See {@link ToolKind}. Optional.
 * @param input Input of the tool as known so far. Optional.
 * @param locations Files that the tool call works on. Optional.
 * @param content Preview of the tool call, for example the change that it will make to a file. Optional.
 * @param options Decisions to choose from.
 */
public record PermissionRequested(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String requestId,
    String toolCallId,
    String title,
    String toolName,
    String kind,
    JsonNode input,
    List<ToolLocation> locations,
    List<ToolContent> content,
    List<PermissionOption> options) implements DurableEvent, PendingRequest, SessionStreamEvent {
  /** Always {@code permission_requested}. */
  @JsonProperty("type") public String type() { return "permission_requested"; }
}
