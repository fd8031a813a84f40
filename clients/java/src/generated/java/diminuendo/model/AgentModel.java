// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A language model that an agent offers.
 * @param model Name of the model, and value of the session's option {@code model}.
 * @param title Display name.
 * @param pricing Price of the model's tokens. Absent if the agent's turns are free. Optional.
 */
public record AgentModel(
    String model,
    String title,
    TokenPricing pricing) {}
