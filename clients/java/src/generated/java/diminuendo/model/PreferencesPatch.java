// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Request body for changing the caller's preferences.
 * @param preferences New values by key, at most {@code configPatchKeys}. Null deletes a key; omitted keys stay unchanged.
 */
public record PreferencesPatch(
    Map<String, Object> preferences) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Map<String, Object> preferences;

    private Builder() {}

    /** New values by key, at most {@code configPatchKeys}. Null deletes a key; omitted keys stay unchanged. */
    public Builder preferences(Map<String, Object> value) { this.preferences = value; return this; }

    public PreferencesPatch build() { return new PreferencesPatch(Objects.requireNonNull(preferences, "preferences is required")); }
  }
}
