// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A room or an inbox with the number of people in it.
 * @param id ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 * @param name Display name of a room.
 * @param description Description of the purpose of a room or an event. Optional.
 * @param size Number of people in the room.
 * @param maxSize Maximum number of people. Absent if there is no limit. Optional.
 * @param visibility Audience of the room. See {@link RoomVisibility}.
 * @param eventNames Names of the events that the room accepts; {@code *} for any.
 * @param predefined Whether clients cannot change or delete it: true for a room of {@code ROOMS_FILE}, and for an inbox.
 * @param createdBy User who created the room. Absent for a predefined one. Optional.
 */
public record RoomSummary(
    String id,
    String name,
    String description,
    long size,
    Long maxSize,
    String visibility,
    List<String> eventNames,
    boolean predefined,
    String createdBy) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String description;
    private long size;
    private Long maxSize;
    private String visibility;
    private List<String> eventNames;
    private boolean predefined;
    private String createdBy;

    private Builder() {}

    /**
     * ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
     * members send events of any name to it without joining. It stores the last 100.
     */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of a room. */
    public Builder name(String value) { this.name = value; return this; }
    /** Description of the purpose of a room or an event. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Number of people in the room. */
    public Builder size(long value) { this.size = value; return this; }
    /** Maximum number of people. Absent if there is no limit. Optional. */
    public Builder maxSize(long value) { this.maxSize = value; return this; }
    /** Audience of the room. See {@link RoomVisibility}. */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Names of the events that the room accepts; {@code *} for any. */
    public Builder eventNames(List<String> value) { this.eventNames = value; return this; }
    /** Whether clients cannot change or delete it: true for a room of {@code ROOMS_FILE}, and for an inbox. */
    public Builder predefined(boolean value) { this.predefined = value; return this; }
    /** User who created the room. Absent for a predefined one. Optional. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }

    public RoomSummary build() { return new RoomSummary(id, name, description, size, maxSize, visibility, eventNames, predefined, createdBy); }
  }
}
