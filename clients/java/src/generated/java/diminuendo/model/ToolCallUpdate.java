// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String toolCallId;
    private String title;
    private String kind;
    private String status;
    private JsonNode input;
    private List<ToolLocation> locations;
    private List<ToolContent> content;
    private JsonNode output;
    private Boolean allowedByRule;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Tool call ID. Unique within the turn. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Human-readable title of the tool call. Optional. */
    public Builder title(String value) { this.title = value; return this; }
    /** Category of a tool, for choosing an icon or applying a policy. See {@link ToolKind}. Optional. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** {@code pending} until the tool runs, then {@code in_progress}. Optional. */
    public Builder status(String value) { this.status = value; return this; }
    /** Input of the tool as known so far. Optional. */
    public Builder input(Object value) { this.input = Json.tree(value); return this; }
    /** Files that the tool call works on. Optional. */
    public Builder locations(List<ToolLocation> value) { this.locations = value; return this; }
    /** Everything that the tool has produced for display so far. Optional. */
    public Builder content(List<ToolContent> value) { this.content = value; return this; }
    /** Everything that the tool has returned so far. Optional. */
    public Builder output(Object value) { this.output = Json.tree(value); return this; }
    /** True if the gateway has allowed the tool call without a request, because a user chose earlier to always allow such calls. Optional. */
    public Builder allowedByRule(boolean value) { this.allowedByRule = value; return this; }

    public ToolCallUpdate build() { return new ToolCallUpdate(sessionId, seq, ts, turnId, toolCallId, title, kind, status, input, locations, content, output, allowedByRule); }
  }
}
