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
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String entryId;
    private String type;
    private String subject;
    private String state;
    private List<WebhookAttempt> attempts;
    private Instant nextAttemptAt;
    private Instant createdAt;

    private Builder() {}

    /** ID of a delivery, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** ID of the entry, which is the {@code webhook-id} of all attempts. */
    public Builder entryId(String value) { this.entryId = value; return this; }
    /** Type of the entry. */
    public Builder type(String value) { this.type = value; return this; }
    /** Subject of the entry. Deliveries with the same subject are sent in the order of the journal. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** State of a delivery. See {@link WebhookDeliveryState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Attempts, oldest first; at most the last 20. */
    public Builder attempts(List<WebhookAttempt> value) { this.attempts = value; return this; }
    /** Earliest time of the next attempt. Absent unless an attempt of a pending delivery has failed. Optional. */
    public Builder nextAttemptAt(Instant value) { this.nextAttemptAt = value; return this; }
    /** Time at which the delivery was planned. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public WebhookDelivery build() { return new WebhookDelivery(id, entryId, type, subject, state, attempts, nextAttemptAt, createdAt); }
  }
}
