// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A mode that an agent can work in.
 * @param modeId ID of the mode.
 * @param name Label of the mode.
 * @param description Explanation of the mode. Optional.
 */
public record SessionMode(
    String modeId,
    String name,
    String description) {}
