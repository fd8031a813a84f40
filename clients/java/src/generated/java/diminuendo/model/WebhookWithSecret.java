// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A webhook with its secret, which the gateway returns only this once.
 * @param id ID of a webhook, assigned by the gateway.
 * @param url URL that receives POST requests, without a user name and fragment.
 * @param types Prefixes of the types of entries that a webhook receives.
 * @param description Description of the purpose of a webhook. Optional.
 * @param enabled Whether the endpoint receives new entries.
 * @param disabledReason Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 ({@code gone}), or has failed for three days
 * ({@code failing}). Absent unless the gateway has done so. Optional.
 * @param failingSince Time of the first failure after the last success. Absent if the endpoint works. Optional.
 * @param previousSecretExpiresAt Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none. Optional.
 * @param createdBy User who created the webhook or got it from a removed member, and is notified if it is disabled.
 * @param createdAt Creation time.
 * @param secret Secret by which the endpoint verifies the signatures of Standard Webhooks. Begins with {@code whsec_}.
 */
public record WebhookWithSecret(
    String id,
    String url,
    List<String> types,
    String description,
    boolean enabled,
    String disabledReason,
    Instant failingSince,
    Instant previousSecretExpiresAt,
    String createdBy,
    Instant createdAt,
    String secret) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "WebhookWithSecret[id=" + id + ", url=" + url + ", types=" + types + ", description=" + description + ", enabled=" + enabled + ", disabledReason=" + disabledReason + ", failingSince=" + failingSince + ", previousSecretExpiresAt=" + previousSecretExpiresAt + ", createdBy=" + createdBy + ", createdAt=" + createdAt + ", secret=" + "***" + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String url;
    private List<String> types;
    private String description;
    private boolean enabled;
    private String disabledReason;
    private Instant failingSince;
    private Instant previousSecretExpiresAt;
    private String createdBy;
    private Instant createdAt;
    private String secret;

    private Builder() {}

    /** ID of a webhook, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** URL that receives POST requests, without a user name and fragment. */
    public Builder url(String value) { this.url = value; return this; }
    /** Prefixes of the types of entries that a webhook receives. */
    public Builder types(List<String> value) { this.types = value; return this; }
    /** Description of the purpose of a webhook. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Whether the endpoint receives new entries. */
    public Builder enabled(boolean value) { this.enabled = value; return this; }
    /**
     * Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 ({@code gone}), or has failed for three days
     * ({@code failing}). Absent unless the gateway has done so. Optional.
     */
    public Builder disabledReason(String value) { this.disabledReason = value; return this; }
    /** Time of the first failure after the last success. Absent if the endpoint works. Optional. */
    public Builder failingSince(Instant value) { this.failingSince = value; return this; }
    /** Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none. Optional. */
    public Builder previousSecretExpiresAt(Instant value) { this.previousSecretExpiresAt = value; return this; }
    /** User who created the webhook or got it from a removed member, and is notified if it is disabled. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Secret by which the endpoint verifies the signatures of Standard Webhooks. Begins with {@code whsec_}. */
    public Builder secret(String value) { this.secret = value; return this; }

    public WebhookWithSecret build() { return new WebhookWithSecret(id, url, types, description, enabled, disabledReason, failingSince, previousSecretExpiresAt, createdBy, createdAt, secret); }
  }
}
