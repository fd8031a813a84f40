// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A value that an option can have.
 * @param value Value to set the option to.
 * @param name Label of the choice.
 * @param description Explanation of the choice. Optional.
 * @param group Group heading for this choice. Optional.
 */
public record SessionOptionChoice(
    String value,
    String name,
    String description,
    String group) {}
