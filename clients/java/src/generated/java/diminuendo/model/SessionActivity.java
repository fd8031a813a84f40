// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * State of a session, with the questions and permission requests that wait for an answer. Sent to connections that have sent
 * {@code watch_sessions}, whenever the status of a session, its requests or the number of its queued turns change. Changes that follow each
 * other quickly are reported together, and a client that reads slowly receives only the latest state of each session.
 * @param session The session after the change.
 * @param activeTurn The running turn; null if no turn is running.
 * @param pendingRequests Questions and permission requests that wait for an answer, oldest first. {@code answer_question} answers them; it does not require
 * joining the session. If they exceed {@code eventBytes}, only the first ones are included, but at least one.
 * @param pendingCount Number of questions and permission requests that wait for an answer.
 * @param queuedTurns Number of queued turns. The running turn is not counted.
 * @param background Work in the background that has not ended, for at most {@code backgroundWait} after its turn. The agent is not done while there is some.
 * Absent if there is none. Optional.
 * @param pause Absent unless the session is paused. Optional.
 * @param failure The same as {@code failure} of the session. Optional.
 */
public record SessionActivity(
    Session session,
    @JsonInclude RunningTurn activeTurn,
    List<PendingRequest> pendingRequests,
    long pendingCount,
    long queuedTurns,
    List<BackgroundWork> background,
    SessionPause pause,
    FailedTurn failure) implements ActivityStreamEvent {
  /** Always {@code session_activity}. */
  @JsonProperty("type") public String type() { return "session_activity"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Session session;
    private RunningTurn activeTurn;
    private List<PendingRequest> pendingRequests;
    private long pendingCount;
    private long queuedTurns;
    private List<BackgroundWork> background;
    private SessionPause pause;
    private FailedTurn failure;

    private Builder() {}

    /** The session after the change. */
    public Builder session(Session value) { this.session = value; return this; }
    /** The running turn; null if no turn is running. */
    public Builder activeTurn(RunningTurn value) { this.activeTurn = value; return this; }
    /**
     * Questions and permission requests that wait for an answer, oldest first. {@code answer_question} answers them; it does not require
     * joining the session. If they exceed {@code eventBytes}, only the first ones are included, but at least one.
     */
    public Builder pendingRequests(List<PendingRequest> value) { this.pendingRequests = value; return this; }
    /** Number of questions and permission requests that wait for an answer. */
    public Builder pendingCount(long value) { this.pendingCount = value; return this; }
    /** Number of queued turns. The running turn is not counted. */
    public Builder queuedTurns(long value) { this.queuedTurns = value; return this; }
    /**
     * Work in the background that has not ended, for at most {@code backgroundWait} after its turn. The agent is not done while there is some.
     * Absent if there is none. Optional.
     */
    public Builder background(List<BackgroundWork> value) { this.background = value; return this; }
    /** Absent unless the session is paused. Optional. */
    public Builder pause(SessionPause value) { this.pause = value; return this; }
    /** The same as {@code failure} of the session. Optional. */
    public Builder failure(FailedTurn value) { this.failure = value; return this; }

    public SessionActivity build() { return new SessionActivity(session, activeTurn, pendingRequests, pendingCount, queuedTurns, background, pause, failure); }
  }
}
