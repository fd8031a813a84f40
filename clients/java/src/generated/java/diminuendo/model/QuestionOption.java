// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * An answer that a user can choose for a question.
 * @param optionId ID of an answer that can be chosen. Unique within the question or permission request.
 * @param name Label of the option.
 * @param description Explanation of the option. Optional.
 */
public record QuestionOption(
    String optionId,
    String name,
    String description) {}
