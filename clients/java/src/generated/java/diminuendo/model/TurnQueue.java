// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The queued turns of a session.
 * @param items At most {@code queuedTurns} turns, in the order in which they will run.
 * @param pause Absent unless the session is paused. Optional.
 */
public record TurnQueue(
    List<QueuedTurn> items,
    SessionPause pause) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<QueuedTurn> items;
    private SessionPause pause;

    private Builder() {}

    /** At most {@code queuedTurns} turns, in the order in which they will run. */
    public Builder items(List<QueuedTurn> value) { this.items = value; return this; }
    /** Absent unless the session is paused. Optional. */
    public Builder pause(SessionPause value) { this.pause = value; return this; }

    public TurnQueue build() { return new TurnQueue(items, pause); }
  }
}
