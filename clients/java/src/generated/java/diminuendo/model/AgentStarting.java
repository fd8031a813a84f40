// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The agent is still starting. Sent about once a second while the agent's program writes to its standard error, less
 * often the longer the start takes, and occasionally while the program is silent.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn that waits for the agent. Absent if none does. Optional.
 * @param elapsedMs Time since the start began, in milliseconds.
 * @param output Newest lines that the program has written to its standard error since the last event of this type, without secrets
 * and paths. Absent if it has written none. While the gateway installs the program, the progress of that. Optional.
 * @param isWaiting True if the start has not begun, because the gateway runs its maximum number of agents, or because the session has no worker.
 * {@code output} then says so. Another event of this type follows when the reason changes, and when the start begins. Optional.
 * @param workerLabels Labels of the worker for which the turn waits, because the cluster has no such worker; empty if any would do. Absent if it waits for
 * another agent to finish, or does not wait. Optional.
 */
public record AgentStarting(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    long elapsedMs,
    String output,
    Boolean isWaiting,
    List<String> workerLabels) implements DurableEvent, SessionStreamEvent {
  /** Always {@code agent.starting}. */
  @JsonProperty("type") public String type() { return "agent.starting"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private long elapsedMs;
    private String output;
    private Boolean isWaiting;
    private List<String> workerLabels;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn that waits for the agent. Absent if none does. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Time since the start began, in milliseconds. */
    public Builder elapsedMs(long value) { this.elapsedMs = value; return this; }
    /**
     * Newest lines that the program has written to its standard error since the last event of this type, without secrets
     * and paths. Absent if it has written none. While the gateway installs the program, the progress of that. Optional.
     */
    public Builder output(String value) { this.output = value; return this; }
    /**
     * True if the start has not begun, because the gateway runs its maximum number of agents, or because the session has no worker.
     * {@code output} then says so. Another event of this type follows when the reason changes, and when the start begins. Optional.
     */
    public Builder isWaiting(boolean value) { this.isWaiting = value; return this; }
    /**
     * Labels of the worker for which the turn waits, because the cluster has no such worker; empty if any would do. Absent if it waits for
     * another agent to finish, or does not wait. Optional.
     */
    public Builder workerLabels(List<String> value) { this.workerLabels = value; return this; }

    public AgentStarting build() { return new AgentStarting(sessionId, seq, ts, turnId, elapsedMs, output, isWaiting, workerLabels); }
  }
}
