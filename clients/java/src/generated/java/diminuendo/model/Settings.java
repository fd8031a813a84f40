// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Settings of the tenant. {@code config/*} on {@code /acp} accesses the same entries in the scope {@code tenant}.
 * @param settings Values of any JSON type by key.
 */
public record Settings(
    Map<String, Object> settings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Map<String, Object> settings;

    private Builder() {}

    /** Values of any JSON type by key. */
    public Builder settings(Map<String, Object> value) { this.settings = value; return this; }

    public Settings build() { return new Settings(settings); }
  }
}
