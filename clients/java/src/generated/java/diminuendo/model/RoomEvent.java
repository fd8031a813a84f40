// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String roomId;
    private long seq;
    private long ts;
    private String event;
    private String from;
    private JsonNode data;
    private Map<String, Object> meta;
    private String clientEventId;

    private Builder() {}

    /**
     * ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
     * members send events of any name to it without joining. It stores the last 100.
     */
    public Builder roomId(String value) { this.roomId = value; return this; }
    /** Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed or dropped. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Name of the event. */
    public Builder event(String value) { this.event = value; return this; }
    /** Sender, set by the gateway: the ID of a user, or {@code agent:} and an agent type. */
    public Builder from(String value) { this.from = value; return this; }
    /** Content of the event. */
    public Builder data(Object value) { this.data = Json.tree(value); return this; }
    /** Additional data of the sender, which no schema has checked. Optional. */
    public Builder meta(Map<String, Object> value) { this.meta = value; return this; }
    /** Event ID chosen by the sender, to make a retry safe. Within {@code roomRetention}, a room takes one event of a sender for each value. Optional. */
    public Builder clientEventId(String value) { this.clientEventId = value; return this; }

    public RoomEvent build() { return new RoomEvent(roomId, seq, ts, event, from, data, meta, clientEventId); }
  }
}
