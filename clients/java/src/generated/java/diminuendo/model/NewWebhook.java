// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for creating a webhook.
 * @param url URL that receives POST requests, without a user name and fragment.
 * @param types Prefixes of the types of entries that a webhook receives.
 * @param description Description of the purpose of a webhook. Optional.
 */
public record NewWebhook(
    String url,
    List<String> types,
    String description) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String url;
    private List<String> types;
    private String description;

    private Builder() {}

    /** URL that receives POST requests, without a user name and fragment. */
    public Builder url(String value) { this.url = value; return this; }
    /** Prefixes of the types of entries that a webhook receives. */
    public Builder types(List<String> value) { this.types = value; return this; }
    /** Description of the purpose of a webhook. Optional. */
    public Builder description(String value) { this.description = value; return this; }

    public NewWebhook build() { return new NewWebhook(Objects.requireNonNull(url, "url is required"), Objects.requireNonNull(types, "types is required"), description); }
  }
}
