// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Request body for changing the tenant's settings.
 * @param settings New values by key, at most {@code configPatchKeys}. Null deletes a key; omitted keys stay unchanged.
 */
public record SettingsPatch(
    Map<String, Object> settings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Map<String, Object> settings;

    private Builder() {}

    /** New values by key, at most {@code configPatchKeys}. Null deletes a key; omitted keys stay unchanged. */
    public Builder settings(Map<String, Object> value) { this.settings = value; return this; }

    public SettingsPatch build() { return new SettingsPatch(Objects.requireNonNull(settings, "settings is required")); }
  }
}
