// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A person in a room, counted once whatever the number of connections, or an agent of the room.
 * @param userId ID of the user, or {@code agent:} and an agent type.
 */
public record RoomParticipant(
    String userId) {}
