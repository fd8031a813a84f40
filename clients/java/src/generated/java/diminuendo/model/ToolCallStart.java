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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String toolCallId;
    private String toolName;
    private String title;
    private String kind;
    private String parentToolCallId;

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
    /** Human-readable title of the tool call. Optional. */
    public Builder title(String value) { this.title = value; return this; }
    /** Category of a tool, for choosing an icon or applying a policy. See {@link ToolKind}. Optional. */
    public Builder kind(String value) { this.kind = value; return this; }
    /**
     * Tool call that started the sub-agent which makes this call. Absent for calls of the agent itself. If the sub-agent works in the
     * background, that tool call may have ended, also in an earlier turn. Optional.
     */
    public Builder parentToolCallId(String value) { this.parentToolCallId = value; return this; }

    public ToolCallStart build() { return new ToolCallStart(sessionId, seq, ts, turnId, toolCallId, toolName, title, kind, parentToolCallId); }
  }
}
