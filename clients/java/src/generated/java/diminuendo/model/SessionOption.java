// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A configurable option of an agent, for example its model.
 * @param optionId ID of the option.
 * @param name Label of the option.
 * @param description Explanation of the option. Optional.
 * @param category Purpose of the option: {@code mode}, {@code model}, {@code model_config}, {@code thought_level}, or a custom name that begins with {@code _}. Optional.
 * @param kind {@code select} for one of several {@code choices}, {@code boolean} for on or off.
 * @param value Current value: the {@code value} of a choice for a {@code select}, else a boolean.
 * @param choices Possible values of a {@code select}. Optional.
 */
public record SessionOption(
    String optionId,
    String name,
    String description,
    String category,
    String kind,
    Object value,
    List<SessionOptionChoice> choices) {}
