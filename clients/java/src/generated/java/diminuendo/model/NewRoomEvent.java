// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
import java.util.Map;
import java.util.Objects;

/**
 * An event that a client sends to a room.
 * @param event Name of the event. Fails with {@code EVENT_NOT_ALLOWED} if the room does not define it, and with {@code FORBIDDEN} if {@code backendOnly} excludes the caller.
 * @param data Content of the event; null by default. Fails with {@code VALIDATION_FAILED} if it does not match the schema of the event. Optional.
 * @param meta Additional data, which no schema checks. Optional.
 * @param clientEventId Event ID chosen by the sender, to make a retry safe. Within {@code roomRetention}, a room takes one event of a sender for each value. Optional.
 */
public record NewRoomEvent(
    String event,
    JsonNode data,
    Map<String, Object> meta,
    String clientEventId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String event;
    private JsonNode data;
    private Map<String, Object> meta;
    private String clientEventId;

    private Builder() {}

    /** Name of the event. Fails with {@code EVENT_NOT_ALLOWED} if the room does not define it, and with {@code FORBIDDEN} if {@code backendOnly} excludes the caller. */
    public Builder event(String value) { this.event = value; return this; }
    /** Content of the event; null by default. Fails with {@code VALIDATION_FAILED} if it does not match the schema of the event. Optional. */
    public Builder data(Object value) { this.data = Json.tree(value); return this; }
    /** Additional data, which no schema checks. Optional. */
    public Builder meta(Map<String, Object> value) { this.meta = value; return this; }
    /** Event ID chosen by the sender, to make a retry safe. Within {@code roomRetention}, a room takes one event of a sender for each value. Optional. */
    public Builder clientEventId(String value) { this.clientEventId = value; return this; }

    public NewRoomEvent build() { return new NewRoomEvent(Objects.requireNonNull(event, "event is required"), data, meta, clientEventId); }
  }
}
