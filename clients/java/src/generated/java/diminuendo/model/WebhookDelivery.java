// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * An entry that is sent, or was sent, to the endpoint of a webhook.
 * @param id ID of a delivery, assigned by the gateway.
 * @param entryId ID of the entry, which is the {@code webhook-id} of all attempts.
 * @param type Type of the entry.
 * @param subject Subject of the entry. Deliveries with the same subject are sent in the order of the journal.
 * @param state State of a delivery. See {@link WebhookDeliveryState}.
 * @param attempts Attempts, oldest first; at most the last 20.
 * @param nextAttemptAt Earliest time of the next attempt. Absent unless an attempt of a pending delivery has failed. Optional.
 * @param createdAt Time at which the delivery was planned.
 */
public record WebhookDelivery(
    String id,
    String entryId,
    String type,
    String subject,
    String state,
    List<WebhookAttempt> attempts,
    Instant nextAttemptAt,
    Instant createdAt) {}
