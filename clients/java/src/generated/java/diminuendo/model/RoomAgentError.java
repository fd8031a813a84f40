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
    Instant at) {}
