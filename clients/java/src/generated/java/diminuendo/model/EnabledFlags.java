// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Flags that are on for a tenant.
 * @param flags Names of the flags in alphabetical order.
 */
public record EnabledFlags(
    List<String> flags) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> flags;

    private Builder() {}

    /** Names of the flags in alphabetical order. */
    public Builder flags(List<String> value) { this.flags = value; return this; }

    public EnabledFlags build() { return new EnabledFlags(flags); }
  }
}
