// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A token that admits a visitor to certain rooms, and to nothing else.
 * @param token The token, which begins with {@code dimrt.}. Clients send it like an access token.
 * @param userId ID of the visitor in rooms: {@code visitor:} and the {@code visitorId}.
 * @param expiresAt Time at which the token expires; at the latest when the API key of its issuer does.
 * @param expiresInMs Time until the token expires, in milliseconds.
 */
public record RoomToken(
    String token,
    String userId,
    Instant expiresAt,
    long expiresInMs) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "RoomToken[token=" + "***" + ", userId=" + userId + ", expiresAt=" + expiresAt + ", expiresInMs=" + expiresInMs + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String token;
    private String userId;
    private Instant expiresAt;
    private long expiresInMs;

    private Builder() {}

    /** The token, which begins with {@code dimrt.}. Clients send it like an access token. */
    public Builder token(String value) { this.token = value; return this; }
    /** ID of the visitor in rooms: {@code visitor:} and the {@code visitorId}. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Time at which the token expires; at the latest when the API key of its issuer does. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }
    /** Time until the token expires, in milliseconds. */
    public Builder expiresInMs(long value) { this.expiresInMs = value; return this; }

    public RoomToken build() { return new RoomToken(token, userId, expiresAt, expiresInMs); }
  }
}
