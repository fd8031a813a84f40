// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * People have entered or left a room. Changes that follow each other quickly are reported together. Somebody whose last connection is lost
 * leaves after {@code roomAbsence}, so a short break is not a change. A change can repeat what {@code room_joined} has reported.
 * @param roomId ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 * @param size Number of people in the room.
 * @param joined People who have entered. Absent if the room holds more than {@code roomNamedPeople}. Optional.
 * @param left People who have left. Absent if the room holds more than {@code roomNamedPeople}. Optional.
 */
public record RoomPresence(
    String roomId,
    long size,
    List<RoomParticipant> joined,
    List<RoomParticipant> left) implements RoomStreamEvent {
  /** Always {@code room_presence}. */
  @JsonProperty("type") public String type() { return "room_presence"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String roomId;
    private long size;
    private List<RoomParticipant> joined;
    private List<RoomParticipant> left;

    private Builder() {}

    /**
     * ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
     * members send events of any name to it without joining. It stores the last 100.
     */
    public Builder roomId(String value) { this.roomId = value; return this; }
    /** Number of people in the room. */
    public Builder size(long value) { this.size = value; return this; }
    /** People who have entered. Absent if the room holds more than {@code roomNamedPeople}. Optional. */
    public Builder joined(List<RoomParticipant> value) { this.joined = value; return this; }
    /** People who have left. Absent if the room holds more than {@code roomNamedPeople}. Optional. */
    public Builder left(List<RoomParticipant> value) { this.left = value; return this; }

    public RoomPresence build() { return new RoomPresence(roomId, size, joined, left); }
  }
}
