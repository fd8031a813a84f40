// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String requestId;
    private String toolCallId;
    private String title;
    private String toolName;
    private String kind;
    private JsonNode input;
    private List<ToolLocation> locations;
    private List<ToolContent> content;
    private List<PermissionOption> options;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** ID of a question or permission request from an agent. Unique within the session. */
    public Builder requestId(String value) { this.requestId = value; return this; }
    /** Tool call that needs the permission. Optional. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Human-readable title of the action that needs the permission. */
    public Builder title(String value) { this.title = value; return this; }
    /** Name of the tool that needs the permission. Optional. */
    public Builder toolName(String value) { this.toolName = value; return this; }
    /** Kind of the tool that needs the permission. See {@link ToolKind}. Optional. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Input of the tool as known so far. Optional. */
    public Builder input(Object value) { this.input = Json.tree(value); return this; }
    /** Files that the tool call works on. Optional. */
    public Builder locations(List<ToolLocation> value) { this.locations = value; return this; }
    /** Preview of the tool call, for example the change that it will make to a file. Optional. */
    public Builder content(List<ToolContent> value) { this.content = value; return this; }
    /** Decisions to choose from. */
    public Builder options(List<PermissionOption> value) { this.options = value; return this; }

    public PermissionRequested build() { return new PermissionRequested(sessionId, seq, ts, turnId, requestId, toolCallId, title, toolName, kind, input, locations, content, options); }
  }
}
