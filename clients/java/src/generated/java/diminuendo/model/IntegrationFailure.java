// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * The latest failure of a connection.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 * @param at Time of the failure.
 */
public record IntegrationFailure(
    String message,
    Instant at) {}
