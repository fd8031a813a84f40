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
 * @param excludesCreator True if the creator was removed from the tenant. If they join again, they need an invitation to a private room, as others do. Optional.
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
    Boolean excludesCreator,
    Instant createdAt,
    Instant updatedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String description;
    private Long maxSize;
    private String visibility;
    private List<String> members;
    private List<String> defaultSubscriptions;
    private long syncHistoryOnJoin;
    private List<RoomEventDefinition> events;
    private List<RoomAgent> agents;
    private String agentsSetBy;
    private boolean predefined;
    private String createdBy;
    private Boolean excludesCreator;
    private Instant createdAt;
    private Instant updatedAt;

    private Builder() {}

    /** ID of a room, chosen by its creator and unique within the tenant. {@code .} and {@code ..} are not allowed. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of a room. */
    public Builder name(String value) { this.name = value; return this; }
    /** Description of the purpose of a room or an event. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Maximum number of people. Absent if there is no limit. Optional. */
    public Builder maxSize(long value) { this.maxSize = value; return this; }
    /** Audience of the room. See {@link RoomVisibility}. */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Users who are invited, if the room is private. */
    public Builder members(List<String> value) { this.members = value; return this; }
    /** Events that clients receive unless they choose others. */
    public Builder defaultSubscriptions(List<String> value) { this.defaultSubscriptions = value; return this; }
    /** Number of stored events that clients receive when they join, of all names together; 0 for none. */
    public Builder syncHistoryOnJoin(long value) { this.syncHistoryOnJoin = value; return this; }
    /** Events that the room accepts. */
    public Builder events(List<RoomEventDefinition> value) { this.events = value; return this; }
    /** Agents that take part. */
    public Builder agents(List<RoomAgent> value) { this.agents = value; return this; }
    /** User who has changed {@code agents} last, and for whom they work. Absent if nobody has. Optional. */
    public Builder agentsSetBy(String value) { this.agentsSetBy = value; return this; }
    /** Whether the room comes from {@code ROOMS_FILE}. Clients cannot change or delete such a room. */
    public Builder predefined(boolean value) { this.predefined = value; return this; }
    /** User who created the room. Absent for a predefined one. Optional. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** True if the creator was removed from the tenant. If they join again, they need an invitation to a private room, as others do. Optional. */
    public Builder excludesCreator(boolean value) { this.excludesCreator = value; return this; }
    /** Creation time. Absent for a predefined room. Optional. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time of the last change. Absent for a predefined room. Optional. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Room build() { return new Room(id, name, description, maxSize, visibility, members, defaultSubscriptions, syncHistoryOnJoin, events, agents, agentsSetBy, predefined, createdBy, excludesCreator, createdAt, updatedAt); }
  }
}
