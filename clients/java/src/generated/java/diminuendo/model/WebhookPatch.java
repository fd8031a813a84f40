// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;

/**
 * Request body for changing a webhook. Omitted fields stay unchanged.
 * @param url URL that receives POST requests, without a user name and fragment. Optional.
 * @param types Prefixes of the types of entries that a webhook receives. Optional.
 * @param description New description; null to remove it. Optional.
 * @param enabled Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later. Optional.
 */
public record WebhookPatch(
    String url,
    List<String> types,
    OrNull<String> description,
    Boolean enabled) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String url;
    private List<String> types;
    private OrNull<String> description;
    private Boolean enabled;

    private Builder() {}

    /** URL that receives POST requests, without a user name and fragment. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** Prefixes of the types of entries that a webhook receives. Optional. */
    public Builder types(List<String> value) { this.types = value; return this; }
    /** New description; null to remove it. Optional. */
    public Builder description(String value) { this.description = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code description}. */
    public Builder descriptionAsNull() { this.description = new OrNull<>(null); return this; }
    /** Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later. Optional. */
    public Builder enabled(boolean value) { this.enabled = value; return this; }

    public WebhookPatch build() { return new WebhookPatch(url, types, description, enabled); }
  }
}
