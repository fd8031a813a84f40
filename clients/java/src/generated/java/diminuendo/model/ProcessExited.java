// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A command of {@code process.started} has ended.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param processId ID of a process that the gateway runs for a session.
 * @param exitCode Exit code; null if the command was killed or could not be started.
 * @param message Reason why there is no exit code. Optional.
 */
public record ProcessExited(
    String sessionId,
    long seq,
    long ts,
    String processId,
    @JsonInclude Long exitCode,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code process.exited}. */
  @JsonProperty("type") public String type() { return "process.exited"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String processId;
    private Long exitCode;
    private String message;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** ID of a process that the gateway runs for a session. */
    public Builder processId(String value) { this.processId = value; return this; }
    /** Exit code; null if the command was killed or could not be started. */
    public Builder exitCode(long value) { this.exitCode = value; return this; }
    /** Reason why there is no exit code. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public ProcessExited build() { return new ProcessExited(sessionId, seq, ts, processId, exitCode, message); }
  }
}
