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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private String roomId;
    private RoomSummary room;
    private String epoch;
    private long lastSeq;
    private String resume;
    private List<String> events;
    private List<RoomParticipant> participants;
    private List<RoomEvent> history;
    private Map<String, Boolean> droppable;

    private Builder() {}

    /** The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /**
     * ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
     * members send events of any name to it without joining. It stores the last 100.
     */
    public Builder roomId(String value) { this.roomId = value; return this; }
    /** The room at the time of joining. */
    public Builder room(RoomSummary value) { this.room = value; return this; }
    /** Epoch of the room's log. A room that is deleted and created again, or restored from a backup, has another one. */
    public Builder epoch(String value) { this.epoch = value; return this; }
    /** Sequence number of the last event of the room; 0 if there is none. */
    public Builder lastSeq(long value) { this.lastSeq = value; return this; }
    /**
     * Events that follow.
     * <ul>
     * <li>{@code live}: only new events, because no {@code afterSeq} was given.
     * <li>{@code continued}: the events after {@code afterSeq}.
     * <li>{@code reset}: all events that the room still stores, because the cursor does not belong to this log, or an event after it was removed that the client subscribes to. The client MUST discard the events that it has stored.
     * </ul>
     */
    public Builder resume(String value) { this.resume = value; return this; }
    /** Names of the events that the connection receives. */
    public Builder events(List<String> value) { this.events = value; return this; }
    /** People and agents in the room, including the caller; at most {@code roomNamedPeople}. {@code room.size} is the full number of people. */
    public Builder participants(List<RoomParticipant> value) { this.participants = value; return this; }
    /** Stored events, newest first, within {@code eventsPageBytes} and {@code jsonValues}. Only with {@code syncHistoryOnJoin}, if {@code resume} is {@code live}. Optional. */
    public Builder history(List<RoomEvent> value) { this.history = value; return this; }
    /** For each of the room's definitions of events, whether it is droppable; {@code *} stands for other names. Absent if none is. Optional. */
    public Builder droppable(Map<String, Boolean> value) { this.droppable = value; return this; }

    public RoomJoined build() { return new RoomJoined(ref, roomId, room, epoch, lastSeq, resume, events, participants, history, droppable); }
  }
}
