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
    SessionPause pause) {}
