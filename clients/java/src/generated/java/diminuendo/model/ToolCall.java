// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String toolCallId;
    private String toolName;
    private JsonNode input;
    private List<ToolLocation> locations;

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
    /** Name of the tool. */
    public Builder toolName(String value) { this.toolName = value; return this; }
    /** Complete input of the tool. */
    public Builder input(Object value) { this.input = Json.tree(value); return this; }
    /** Files that the tool call works on. Optional. */
    public Builder locations(List<ToolLocation> value) { this.locations = value; return this; }

    public ToolCall build() { return new ToolCall(sessionId, seq, ts, turnId, toolCallId, toolName, input, locations); }
  }
}
