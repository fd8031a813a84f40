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
}
