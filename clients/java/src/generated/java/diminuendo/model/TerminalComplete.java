// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The command of a terminal ended.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param terminalId ID of the terminal, unique within the session.
 * @param toolCallId Tool call of this turn that started the terminal, as in {@code terminal.stream}. Absent if the turn ended before the command. Optional.
 * @param exitCode Exit code of the command. Absent if a signal ended it, or if the turn ended first. Optional.
 * @param signal Name of the signal that ended the command, for example {@code SIGKILL}. Optional.
 */
public record TerminalComplete(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String terminalId,
    String toolCallId,
    Long exitCode,
    String signal) implements DurableEvent, SessionStreamEvent {
  /** Always {@code terminal.complete}. */
  @JsonProperty("type") public String type() { return "terminal.complete"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String terminalId;
    private String toolCallId;
    private Long exitCode;
    private String signal;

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
    /** Tool call of this turn that started the terminal, as in {@code terminal.stream}. Absent if the turn ended before the command. Optional. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Exit code of the command. Absent if a signal ended it, or if the turn ended first. Optional. */
    public Builder exitCode(long value) { this.exitCode = value; return this; }
    /** Name of the signal that ended the command, for example {@code SIGKILL}. Optional. */
    public Builder signal(String value) { this.signal = value; return this; }

    public TerminalComplete build() { return new TerminalComplete(sessionId, seq, ts, turnId, terminalId, toolCallId, exitCode, signal); }
  }
}
