// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Turns that a further worker with certain labels would start.
 * @param labels Labels of their agent and their repository, sorted.
 * @param count Number of turns; at least 1.
 */
public record WaitingTurnCount(
    List<String> labels,
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> labels;
    private long count;

    private Builder() {}

    /** Labels of their agent and their repository, sorted. */
    public Builder labels(List<String> value) { this.labels = value; return this; }
    /** Number of turns; at least 1. */
    public Builder count(long value) { this.count = value; return this; }

    public WaitingTurnCount build() { return new WaitingTurnCount(labels, count); }
  }
}
