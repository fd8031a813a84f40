// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A step of the agent's plan.
 * @param content Description of the step.
 * @param priority Importance of the step. Values: {@code high}, {@code medium}, {@code low}.
 * @param status Progress of the step. Values: {@code pending}, {@code in_progress}, {@code completed}.
 */
public record PlanEntry(
    String content,
    String priority,
    String status) {}
