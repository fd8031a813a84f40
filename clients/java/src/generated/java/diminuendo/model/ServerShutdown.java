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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reason;
    private long reconnectAfterMs;

    private Builder() {}

    /** Human-readable reason for the shutdown. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Time to wait before reconnecting, in milliseconds. */
    public Builder reconnectAfterMs(long value) { this.reconnectAfterMs = value; return this; }

    public ServerShutdown build() { return new ServerShutdown(reason, reconnectAfterMs); }
  }
}
