// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for creating a room.
 * @param id ID of a room, chosen by its creator and unique within the tenant. {@code .} and {@code ..} are not allowed.
 * @param name Display name of a room.
 * @param description Description of the purpose of a room or an event. Optional.
 * @param maxSize Maximum number of people; unlimited by default. Optional.
 * @param visibility Audience of the room; {@code public} by default. See {@link RoomVisibility}. Optional.
 * @param members Users who are invited, if the room is private. Optional.
 * @param defaultSubscriptions Events that clients receive unless they choose others; all by default. Optional.
 * @param syncHistoryOnJoin Number of stored events that clients receive when they join; none by default. Optional.
 * @param events Events that the room accepts; any by default, without storing them. Optional.
 * @param agents Agents that take part; none by default. Optional.
 */
public record NewRoom(
    String id,
    String name,
    String description,
    Long maxSize,
    String visibility,
    List<String> members,
    List<String> defaultSubscriptions,
    Long syncHistoryOnJoin,
    List<RoomEventDefinition> events,
    List<RoomAgent> agents) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String description;
    private Long maxSize;
    private String visibility;
    private List<String> members;
    private List<String> defaultSubscriptions;
    private Long syncHistoryOnJoin;
    private List<RoomEventDefinition> events;
    private List<RoomAgent> agents;

    private Builder() {}

    /** ID of a room, chosen by its creator and unique within the tenant. {@code .} and {@code ..} are not allowed. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of a room. */
    public Builder name(String value) { this.name = value; return this; }
    /** Description of the purpose of a room or an event. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Maximum number of people; unlimited by default. Optional. */
    public Builder maxSize(long value) { this.maxSize = value; return this; }
    /** Audience of the room; {@code public} by default. See {@link RoomVisibility}. Optional. */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Users who are invited, if the room is private. Optional. */
    public Builder members(List<String> value) { this.members = value; return this; }
    /** Events that clients receive unless they choose others; all by default. Optional. */
    public Builder defaultSubscriptions(List<String> value) { this.defaultSubscriptions = value; return this; }
    /** Number of stored events that clients receive when they join; none by default. Optional. */
    public Builder syncHistoryOnJoin(long value) { this.syncHistoryOnJoin = value; return this; }
    /** Events that the room accepts; any by default, without storing them. Optional. */
    public Builder events(List<RoomEventDefinition> value) { this.events = value; return this; }
    /** Agents that take part; none by default. Optional. */
    public Builder agents(List<RoomAgent> value) { this.agents = value; return this; }

    public NewRoom build() { return new NewRoom(Objects.requireNonNull(id, "id is required"), Objects.requireNonNull(name, "name is required"), description, maxSize, visibility, members, defaultSubscriptions, syncHistoryOnJoin, events, agents); }
  }
}
