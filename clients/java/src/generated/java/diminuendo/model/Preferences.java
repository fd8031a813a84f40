// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Preferences of the caller. {@code config/*} on {@code /acp} accesses the same entries in the scope {@code user}.
 * @param preferences Values of any JSON type by key.
 */
public record Preferences(
    Map<String, Object> preferences) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Map<String, Object> preferences;

    private Builder() {}

    /** Values of any JSON type by key. */
    public Builder preferences(Map<String, Object> value) { this.preferences = value; return this; }

    public Preferences build() { return new Preferences(preferences); }
  }
}
