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
    RoomAgentError error) {}
