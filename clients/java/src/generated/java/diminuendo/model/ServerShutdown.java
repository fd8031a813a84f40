// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The gateway is shutting down and will close the connection with code 1001.
 * @param reason Human-readable reason for the shutdown.
 * @param reconnectAfterMs Time to wait before reconnecting, in milliseconds.
 */
public record ServerShutdown(
    String reason,
    long reconnectAfterMs) implements AuditStreamEvent, JournalStreamEvent, SessionStreamEvent, ActivityStreamEvent, RoomStreamEvent {
  /** Always {@code server_shutdown}. */
  @JsonProperty("type") public String type() { return "server_shutdown"; }
}
