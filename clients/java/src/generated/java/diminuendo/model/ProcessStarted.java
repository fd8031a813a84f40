// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The gateway has started a command in the workspace.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param processId ID of a process that the gateway runs for a session.
 * @param purpose {@code setup} is the {@code setupCommand} of the session's repository. The first turn waits for it.
 * @param command The command line.
 */
public record ProcessStarted(
    String sessionId,
    long seq,
    long ts,
    String processId,
    String purpose,
    String command) implements DurableEvent, SessionStreamEvent {
  /** Always {@code process.started}. */
  @JsonProperty("type") public String type() { return "process.started"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String processId;
    private String purpose;
    private String command;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** ID of a process that the gateway runs for a session. */
    public Builder processId(String value) { this.processId = value; return this; }
    /** {@code setup} is the {@code setupCommand} of the session's repository. The first turn waits for it. */
    public Builder purpose(String value) { this.purpose = value; return this; }
    /** The command line. */
    public Builder command(String value) { this.command = value; return this; }

    public ProcessStarted build() { return new ProcessStarted(sessionId, seq, ts, processId, purpose, command); }
  }
}
