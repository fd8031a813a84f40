// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String toolCallId;
    private JsonNode output;
    private List<ToolContent> content;
    private Long durationMs;
    private Boolean inBackground;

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
    /** Value returned by the tool; null if it returned none. */
    public Builder output(Object value) { this.output = Json.tree(value); return this; }
    /** Output of the tool for display. Optional. */
    public Builder content(List<ToolContent> value) { this.content = value; return this; }
    /** Duration of the tool call in milliseconds. Optional. */
    public Builder durationMs(long value) { this.durationMs = value; return this; }
    /** True if the call has only started a command or sub-agent, which continues in the background. Optional. */
    public Builder inBackground(boolean value) { this.inBackground = value; return this; }

    public ToolResult build() { return new ToolResult(sessionId, seq, ts, turnId, toolCallId, output, content, durationMs, inBackground); }
  }
}
