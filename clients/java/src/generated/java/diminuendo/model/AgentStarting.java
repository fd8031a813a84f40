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
 * {@code output} then says so. Another event of this type follows when the reason changes, and when the start begins.
 * <p>A waiting turn can be stopped, and its session is {@code activating}. Drains, restarts and the time limits of automations treat it as a
 * running turn, but {@code startMs} begins after the wait. The gateway shares its agents by these rules:
 * <ul>
 * <li>Agent programs count towards the limit, also when they are tested or draft a text. Language models, agents on Podium, demo agents, sign-ins and terminals do not count.
 * <li>The least recently used idle agent is stopped first, unless it has background work.
 * <li>The tenant with the fewest working agents is next. Within a tenant, people come first, and among them the one with the fewest agents.
 * <li>Comparisons, reviews and automations together get at most three quarters of the limit, and at least one agent.
 * <li>Between two of its queued turns, a session gives way to a tenant that has no agent, or at least two fewer.
 * <li>An agent that has waited 30 minutes for an answer, or has had only background work for that long, is stopped if another one needs its place. Its turn then fails. A comparison, review or automation never ends a person's turn.
 * <li>If an agent calls another session on the same gateway, that turn runs beyond the limit once a result of the agent's tools has named its {@code turnId}. Such turns run one at a time, and so do the turns that they call. Deeper calls wait.
 * <li>If no agent could start for an hour, the turns that have waited so long fail with {@code AGENT_UNAVAILABLE}.
 * </ul> Optional.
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
     * {@code output} then says so. Another event of this type follows when the reason changes, and when the start begins.
     * <p>A waiting turn can be stopped, and its session is {@code activating}. Drains, restarts and the time limits of automations treat it as a
     * running turn, but {@code startMs} begins after the wait. The gateway shares its agents by these rules:
     * <ul>
     * <li>Agent programs count towards the limit, also when they are tested or draft a text. Language models, agents on Podium, demo agents, sign-ins and terminals do not count.
     * <li>The least recently used idle agent is stopped first, unless it has background work.
     * <li>The tenant with the fewest working agents is next. Within a tenant, people come first, and among them the one with the fewest agents.
     * <li>Comparisons, reviews and automations together get at most three quarters of the limit, and at least one agent.
     * <li>Between two of its queued turns, a session gives way to a tenant that has no agent, or at least two fewer.
     * <li>An agent that has waited 30 minutes for an answer, or has had only background work for that long, is stopped if another one needs its place. Its turn then fails. A comparison, review or automation never ends a person's turn.
     * <li>If an agent calls another session on the same gateway, that turn runs beyond the limit once a result of the agent's tools has named its {@code turnId}. Such turns run one at a time, and so do the turns that they call. Deeper calls wait.
     * <li>If no agent could start for an hour, the turns that have waited so long fail with {@code AGENT_UNAVAILABLE}.
     * </ul> Optional.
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
