// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A chunk of terminal output.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param terminalId ID of the terminal, unique within the session.
 * @param toolCallId Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it. Optional.
 * @param stream Output stream that the command wrote to. Values: {@code stdout}, {@code stderr}.
 * @param data Text to append to the output.
 */
public record TerminalStream(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String terminalId,
    String toolCallId,
    String stream,
    String data) implements DurableEvent, SessionStreamEvent {
  /** Always {@code terminal.stream}. */
  @JsonProperty("type") public String type() { return "terminal.stream"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String terminalId;
    private String toolCallId;
    private String stream;
    private String data;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** ID of the terminal, unique within the session. */
    public Builder terminalId(String value) { this.terminalId = value; return this; }
    /** Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it. Optional. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Output stream that the command wrote to. Values: {@code stdout}, {@code stderr}. */
    public Builder stream(String value) { this.stream = value; return this; }
    /** Text to append to the output. */
    public Builder data(String value) { this.data = value; return this; }

    public TerminalStream build() { return new TerminalStream(sessionId, seq, ts, turnId, terminalId, toolCallId, stream, data); }
  }
}
