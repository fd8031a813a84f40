// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Something that acts in a member's name.
 * @param kind Kind of thing that acts in a member's name. See {@link HoldingKind}.
 * @param id Identifies it among those of its kind.
 * @param name Name for people. Absent if it has none besides its ID. Optional.
 * @param sessionId Session of a turn or terminal. Optional.
 * @param outcome Effect of the removal of the member. Something that is {@code transferred} stays switched off until somebody switches it on. Values: {@code stopped}, {@code deleted}, {@code transferred}, {@code kept}.
 */
public record Holding(
    String kind,
    String id,
    String name,
    String sessionId,
    String outcome) {}
