// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;

/**
 * Request body for changing a room. Omitted fields stay unchanged; lists are replaced as a whole.
 * @param name Display name of a room. Optional.
 * @param description New description; null to remove it. Optional.
 * @param maxSize New maximum number of people; null for no limit. People who are in the room stay. Optional.
 * @param visibility New audience. People who may not see the room any longer receive {@code room_deleted}. See {@link RoomVisibility}. Optional.
 * @param members Users who are invited, if the room is private. Optional.
 * @param defaultSubscriptions Events that clients receive who join from now on, unless they choose others. Optional.
 * @param syncHistoryOnJoin Number of stored events that clients receive when they join, of all names together; 0 for none. Optional.
 * @param events Events that the room accepts from now on. Optional.
 * @param agents Agents that take part from now on. Optional.
 */
public record RoomPatch(
    String name,
    OrNull<String> description,
    OrNull<Long> maxSize,
    String visibility,
    List<String> members,
    List<String> defaultSubscriptions,
    Long syncHistoryOnJoin,
    List<RoomEventDefinition> events,
    List<RoomAgent> agents) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private OrNull<String> description;
    private OrNull<Long> maxSize;
    private String visibility;
    private List<String> members;
    private List<String> defaultSubscriptions;
    private Long syncHistoryOnJoin;
    private List<RoomEventDefinition> events;
    private List<RoomAgent> agents;

    private Builder() {}

    /** Display name of a room. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** New description; null to remove it. Optional. */
    public Builder description(String value) { this.description = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code description}. */
    public Builder descriptionAsNull() { this.description = new OrNull<>(null); return this; }
    /** New maximum number of people; null for no limit. People who are in the room stay. Optional. */
    public Builder maxSize(long value) { this.maxSize = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code maxSize}. */
    public Builder maxSizeAsNull() { this.maxSize = new OrNull<>(null); return this; }
    /** New audience. People who may not see the room any longer receive {@code room_deleted}. See {@link RoomVisibility}. Optional. */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Users who are invited, if the room is private. Optional. */
    public Builder members(List<String> value) { this.members = value; return this; }
    /** Events that clients receive who join from now on, unless they choose others. Optional. */
    public Builder defaultSubscriptions(List<String> value) { this.defaultSubscriptions = value; return this; }
    /** Number of stored events that clients receive when they join, of all names together; 0 for none. Optional. */
    public Builder syncHistoryOnJoin(long value) { this.syncHistoryOnJoin = value; return this; }
    /** Events that the room accepts from now on. Optional. */
    public Builder events(List<RoomEventDefinition> value) { this.events = value; return this; }
    /** Agents that take part from now on. Optional. */
    public Builder agents(List<RoomAgent> value) { this.agents = value; return this; }

    public RoomPatch build() { return new RoomPatch(name, description, maxSize, visibility, members, defaultSubscriptions, syncHistoryOnJoin, events, agents); }
  }
}
