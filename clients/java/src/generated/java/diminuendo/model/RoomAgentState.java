// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * State of an agent in a room.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param working Whether it is answering.
 * @param waitingEvents Number of events that wait for its next turn.
 * @param sessionId Session in which it works. Absent before its first turn. Optional.
 * @param error Reason why its last turn has led to no answer. Absent if that turn has not failed. Optional.
 */
public record RoomAgentState(
    String agentType,
    boolean working,
    long waitingEvents,
    String sessionId,
    RoomAgentError error) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private boolean working;
    private long waitingEvents;
    private String sessionId;
    private RoomAgentError error;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Whether it is answering. */
    public Builder working(boolean value) { this.working = value; return this; }
    /** Number of events that wait for its next turn. */
    public Builder waitingEvents(long value) { this.waitingEvents = value; return this; }
    /** Session in which it works. Absent before its first turn. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Reason why its last turn has led to no answer. Absent if that turn has not failed. Optional. */
    public Builder error(RoomAgentError value) { this.error = value; return this; }

    public RoomAgentState build() { return new RoomAgentState(agentType, working, waitingEvents, sessionId, error); }
  }
}
