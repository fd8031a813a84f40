// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of stopping, guiding or rewinding a turn.
 * @param turnId The turn that was stopped, guided or rewound.
 */
public record TurnReference(
    String turnId) {}
