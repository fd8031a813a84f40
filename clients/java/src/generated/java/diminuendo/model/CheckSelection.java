// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for running checks again.
 * @param names Names of the checks. By default all that have {@code canRerun}. Optional.
 */
public record CheckSelection(
    List<String> names) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> names;

    private Builder() {}

    /** Names of the checks. By default all that have {@code canRerun}. Optional. */
    public Builder names(List<String> value) { this.names = value; return this; }

    public CheckSelection build() { return new CheckSelection(names); }
  }
}
