// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of discarding changes.
 * @param discardId ID of a discard, assigned by the gateway.
 */
public record DiscardReceipt(
    String discardId) {}
