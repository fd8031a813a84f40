// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order.
 * @param roomId ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 * @param seq Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed or dropped.
 * @param ts Time of the event.
 * @param event Name of the event.
 * @param from Sender, set by the gateway: the ID of a user, or {@code agent:} and an agent type.
 * @param data Content of the event.
 * @param meta Additional data of the sender, which no schema has checked. Optional.
 * @param clientEventId Event ID chosen by the sender, to make a retry safe. Within {@code roomRetention}, a room takes one event of a sender for each value. Optional.
 */
public record RoomEvent(
    String roomId,
    long seq,
    long ts,
    String event,
    String from,
    JsonNode data,
    Map<String, Object> meta,
    String clientEventId) implements RoomStreamEvent {
  /** Always {@code room_event}. */
  @JsonProperty("type") public String type() { return "room_event"; }
}
