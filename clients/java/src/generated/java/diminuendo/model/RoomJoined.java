// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * The connection has joined a room.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param roomId ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 * @param room The room at the time of joining.
 * @param epoch Epoch of the room's log. A room that is deleted and created again, or restored from a backup, has another one.
 * @param lastSeq Sequence number of the last event of the room; 0 if there is none.
 * @param resume Events that follow.
 * <ul>
 * <li>{@code live}: only new events, because no {@code afterSeq} was given.
 * <li>{@code continued}: the events after {@code afterSeq}.
 * <li>{@code reset}: all events that the room still stores, because the cursor does not belong to this log, or an event after it was removed that the client subscribes to. The client MUST discard the events that it has stored.
 * </ul>
 * @param events Names of the events that the connection receives.
 * @param participants People and agents in the room, including the caller; at most {@code roomNamedPeople}. {@code room.size} is the full number of people.
 * @param history Stored events, newest first, within {@code eventsPageBytes} and {@code jsonValues}. Only with {@code syncHistoryOnJoin}, if {@code resume} is {@code live}. Optional.
 * @param droppable For each of the room's definitions of events, whether it is droppable; {@code *} stands for other names. Absent if none is. Optional.
 */
public record RoomJoined(
    String ref,
    String roomId,
    RoomSummary room,
    String epoch,
    long lastSeq,
    String resume,
    List<String> events,
    List<RoomParticipant> participants,
    List<RoomEvent> history,
    Map<String, Boolean> droppable) implements RoomStreamEvent {
  /** Always {@code room_joined}. */
  @JsonProperty("type") public String type() { return "room_joined"; }
}
