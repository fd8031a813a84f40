// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A language model that a provider offers.
 * @param model Name of the model, as the endpoint knows it.
 * @param title Display name.
 * @param contextTokens Maximum number of tokens that the model can process in one request. Absent if the provider does not list it. Optional.
 */
public record ListedModel(
    String model,
    String title,
    Long contextTokens) {}
