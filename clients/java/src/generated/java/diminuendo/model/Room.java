// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A room with its definition.
 * @param id ID of a room, chosen by its creator and unique within the tenant. {@code .} and {@code ..} are not allowed.
 * @param name Display name of a room.
 * @param description Description of the purpose of a room or an event. Optional.
 * @param maxSize Maximum number of people. Absent if there is no limit. Optional.
 * @param visibility Audience of the room. See {@link RoomVisibility}.
 * @param members Users who are invited, if the room is private.
 * @param defaultSubscriptions Events that clients receive unless they choose others.
 * @param syncHistoryOnJoin Number of stored events that clients receive when they join, of all names together; 0 for none.
 * @param events Events that the room accepts.
 * @param agents Agents that take part.
 * @param agentsSetBy User who has changed {@code agents} last, and for whom they work. Absent if nobody has. Optional.
 * @param predefined Whether the room comes from {@code ROOMS_FILE}. Clients cannot change or delete such a room.
 * @param createdBy User who created the room. Absent for a predefined one. Optional.
 * @param createdAt Creation time. Absent for a predefined room. Optional.
 * @param updatedAt Time of the last change. Absent for a predefined room. Optional.
 */
public record Room(
    String id,
    String name,
    String description,
    Long maxSize,
    String visibility,
    List<String> members,
    List<String> defaultSubscriptions,
    long syncHistoryOnJoin,
    List<RoomEventDefinition> events,
    List<RoomAgent> agents,
    String agentsSetBy,
    boolean predefined,
    String createdBy,
    Instant createdAt,
    Instant updatedAt) {}
