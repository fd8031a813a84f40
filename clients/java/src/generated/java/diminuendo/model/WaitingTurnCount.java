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
    long count) {}
