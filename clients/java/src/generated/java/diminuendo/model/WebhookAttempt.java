// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An attempt to send a delivery.
 * @param at Time at which the attempt began.
 * @param durationMs Duration until the endpoint answered or the attempt failed, in milliseconds.
 * @param status HTTP status of the answer. Absent if there was none. Optional.
 * @param error Cause of the failure. Absent if the attempt succeeded. Optional.
 * @param response First part of the body of the response. Absent if it was empty. Optional.
 */
public record WebhookAttempt(
    Instant at,
    long durationMs,
    Long status,
    String error,
    String response) {}
