// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A chunk of text written by a sub-agent. It is not part of the turn's answer: {@code finalText} and the history omit it.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param parentToolCallId Tool call that started the sub-agent, as in {@code tool_call_start}.
 * @param kind {@code message} for text that the sub-agent writes, {@code thought} for its reasoning.
 * @param text Text to append to the sub-agent's message or reasoning.
 */
public record SubagentText(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String parentToolCallId,
    String kind,
    String text) implements DurableEvent, SessionStreamEvent {
  /** Always {@code subagent.text}. */
  @JsonProperty("type") public String type() { return "subagent.text"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String parentToolCallId;
    private String kind;
    private String text;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Tool call that started the sub-agent, as in {@code tool_call_start}. */
    public Builder parentToolCallId(String value) { this.parentToolCallId = value; return this; }
    /** {@code message} for text that the sub-agent writes, {@code thought} for its reasoning. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Text to append to the sub-agent's message or reasoning. */
    public Builder text(String value) { this.text = value; return this; }

    public SubagentText build() { return new SubagentText(sessionId, seq, ts, turnId, parentToolCallId, kind, text); }
  }
}
