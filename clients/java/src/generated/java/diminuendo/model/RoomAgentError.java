// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Failure of an agent in a room.
 * @param code Code of the error. See {@link ErrorCode}.
 * @param message Description for people.
 * @param at Time of the failure.
 */
public record RoomAgentError(
    String code,
    String message,
    Instant at) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String code;
    private String message;
    private Instant at;

    private Builder() {}

    /** Code of the error. See {@link ErrorCode}. */
    public Builder code(String value) { this.code = value; return this; }
    /** Description for people. */
    public Builder message(String value) { this.message = value; return this; }
    /** Time of the failure. */
    public Builder at(Instant value) { this.at = value; return this; }

    public RoomAgentError build() { return new RoomAgentError(code, message, at); }
  }
}
