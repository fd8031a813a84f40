// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A decision that a user can make about a permission request.
 * @param optionId ID of an answer that can be chosen. Unique within the question or permission request.
 * @param name Label of the option.
 * @param kind Effect of the option: allow or reject, this time or always. Values: {@code allow_once}, {@code allow_always}, {@code reject_once}, {@code reject_always}.
 */
public record PermissionOption(
    String optionId,
    String name,
    String kind) {}
