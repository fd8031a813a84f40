// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A room was deleted, or the caller may not see it any longer. The connection has left it.
 * @param roomId ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 */
public record RoomDeleted(
    String roomId) implements RoomStreamEvent {
  /** Always {@code room_deleted}. */
  @JsonProperty("type") public String type() { return "room_deleted"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String roomId;

    private Builder() {}

    /**
     * ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
     * members send events of any name to it without joining. It stores the last 100.
     */
    public Builder roomId(String value) { this.roomId = value; return this; }

    public RoomDeleted build() { return new RoomDeleted(roomId); }
  }
}
