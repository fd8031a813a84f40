// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Planned times of runs.
 * @param items Planned times, the next one first.
 */
public record PlannedRuns(
    List<Instant> items) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<Instant> items;

    private Builder() {}

    /** Planned times, the next one first. */
    public Builder items(List<Instant> value) { this.items = value; return this; }

    public PlannedRuns build() { return new PlannedRuns(items); }
  }
}
