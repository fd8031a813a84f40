// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A message was rejected without effect, or an error occurred on the connection.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param code Machine-readable error code. See {@link ErrorCode}.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 * @param messageType The {@code type} of the rejected message. Optional.
 * @param sessionId Session that the error concerns. Optional.
 * @param roomId Room that the error concerns. Without {@code messageType}, its events cannot be read, and the connection has left it. Optional.
 * @param retryAfterMs Time to wait before retrying, in milliseconds. Optional.
 * @param details The invalid fields of the message. Optional.
 */
public record ErrorEvent(
    String ref,
    String code,
    String message,
    String messageType,
    String sessionId,
    String roomId,
    Long retryAfterMs,
    List<ErrorDetail> details) implements SessionStreamEvent, ActivityStreamEvent, RoomStreamEvent {
  /** Always {@code error}. */
  @JsonProperty("type") public String type() { return "error"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private String code;
    private String message;
    private String messageType;
    private String sessionId;
    private String roomId;
    private Long retryAfterMs;
    private List<ErrorDetail> details;

    private Builder() {}

    /** The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** Machine-readable error code. See {@link ErrorCode}. */
    public Builder code(String value) { this.code = value; return this; }
    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }
    /** The {@code type} of the rejected message. Optional. */
    public Builder messageType(String value) { this.messageType = value; return this; }
    /** Session that the error concerns. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Room that the error concerns. Without {@code messageType}, its events cannot be read, and the connection has left it. Optional. */
    public Builder roomId(String value) { this.roomId = value; return this; }
    /** Time to wait before retrying, in milliseconds. Optional. */
    public Builder retryAfterMs(long value) { this.retryAfterMs = value; return this; }
    /** The invalid fields of the message. Optional. */
    public Builder details(List<ErrorDetail> value) { this.details = value; return this; }

    public ErrorEvent build() { return new ErrorEvent(ref, code, message, messageType, sessionId, roomId, retryAfterMs, details); }
  }
}
