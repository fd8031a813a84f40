// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * All flags of the gateway.
 * @param flags Flags with different names. Responses order them by name.
 */
public record FlagSet(
    List<Flag> flags) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<Flag> flags;

    private Builder() {}

    /** Flags with different names. Responses order them by name. */
    public Builder flags(List<Flag> value) { this.flags = value; return this; }

    public FlagSet build() { return new FlagSet(Objects.requireNonNull(flags, "flags is required")); }
  }
}
