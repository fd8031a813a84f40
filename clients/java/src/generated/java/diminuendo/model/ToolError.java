// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A tool call failed, or the turn ended before it.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param message Human-readable reason for the failure.
 * @param interrupted True if the turn ended before the tool call. The outcome of the tool call is then unknown. Optional.
 */
public record ToolError(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String toolCallId,
    String message,
    Boolean interrupted) implements DurableEvent, SessionStreamEvent {
  /** Always {@code tool_error}. */
  @JsonProperty("type") public String type() { return "tool_error"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String toolCallId;
    private String message;
    private Boolean interrupted;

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
    /** Human-readable reason for the failure. */
    public Builder message(String value) { this.message = value; return this; }
    /** True if the turn ended before the tool call. The outcome of the tool call is then unknown. Optional. */
    public Builder interrupted(boolean value) { this.interrupted = value; return this; }

    public ToolError build() { return new ToolError(sessionId, seq, ts, turnId, toolCallId, message, interrupted); }
  }
}
