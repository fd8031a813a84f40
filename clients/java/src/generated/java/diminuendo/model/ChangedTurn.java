// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * New text of a queued turn.
 * @param turnId Turn ID, assigned by the gateway.
 * @param text The new prompt.
 */
public record ChangedTurn(
    String turnId,
    String text) {}
