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
    long expiresInMs) {}
