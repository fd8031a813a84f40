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
}
