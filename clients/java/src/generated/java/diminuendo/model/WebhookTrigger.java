// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * Starts a run for each request that another service sends to {@code webhookUrl}. An automation has at most one such trigger.
 * @param scheme Rules by which a service signs its requests. With {@code none}, only the secret in the URL protects the automation. See {@link WebhookScheme}.
 * @param conditions Conditions that a request has to meet. Others start no run. Optional.
 */
public record WebhookTrigger(
    String scheme,
    List<WebhookCondition> conditions) implements AutomationTrigger {
  /** Always {@code webhook}. */
  @JsonProperty("type") public String type() { return "webhook"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String scheme;
    private List<WebhookCondition> conditions;

    private Builder() {}

    /** Rules by which a service signs its requests. With {@code none}, only the secret in the URL protects the automation. See {@link WebhookScheme}. */
    public Builder scheme(String value) { this.scheme = value; return this; }
    /** Conditions that a request has to meet. Others start no run. Optional. */
    public Builder conditions(List<WebhookCondition> value) { this.conditions = value; return this; }

    public WebhookTrigger build() { return new WebhookTrigger(Objects.requireNonNull(scheme, "scheme is required"), conditions); }
  }
}
