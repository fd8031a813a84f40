// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Output of a running command, without secrets.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param processId ID of a process that the gateway runs for a session.
 * @param data Next part of the standard output and standard error.
 */
public record ProcessOutput(
    String sessionId,
    long seq,
    long ts,
    String processId,
    String data) implements DurableEvent, SessionStreamEvent {
  /** Always {@code process.output}. */
  @JsonProperty("type") public String type() { return "process.output"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String processId;
    private String data;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** ID of a process that the gateway runs for a session. */
    public Builder processId(String value) { this.processId = value; return this; }
    /** Next part of the standard output and standard error. */
    public Builder data(String value) { this.data = value; return this; }

    public ProcessOutput build() { return new ProcessOutput(sessionId, seq, ts, processId, data); }
  }
}
