// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A model that the sessions of an agent can choose. It inherits {@code contextTokens}, {@code outputTokens} and {@code reasoningEffort} from the entry.
 * <p>A change of the option {@code model} applies from the next turn. The option {@code reasoning_effort} has the efforts of the chosen model. The gateway
 * knows them for the models of Anthropic, OpenAI and Google, and asks llama.cpp. Other models have the option only if their entry sets
 * {@code reasoningEffort}.
 * @param model Name of the model, as the endpoint knows it.
 * @param deployment Name of the model's deployment, for {@code azure} only. Defaults to the name of the model. Optional.
 * @param contextTokens Maximum number of tokens that the model can process in one request. For {@code llama.cpp} and {@code ollama}, the context size of the server is
 * the default and the maximum. Otherwise defaults to {@code modelContext}. Optional.
 * @param outputTokens Maximum number of tokens in one answer of the model. Defaults to {@code modelOutput} for {@code anthropic}, else to the limit of the
 * endpoint. Optional.
 * @param reasoningEffort Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected. See {@link ReasoningEffort}. Optional.
 * @param title Display name. Defaults to the name of the model. Optional.
 */
public record ModelChoice(
    String model,
    String deployment,
    Long contextTokens,
    Long outputTokens,
    String reasoningEffort,
    String title) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String model;
    private String deployment;
    private Long contextTokens;
    private Long outputTokens;
    private String reasoningEffort;
    private String title;

    private Builder() {}

    /** Name of the model, as the endpoint knows it. */
    public Builder model(String value) { this.model = value; return this; }
    /** Name of the model's deployment, for {@code azure} only. Defaults to the name of the model. Optional. */
    public Builder deployment(String value) { this.deployment = value; return this; }
    /**
     * Maximum number of tokens that the model can process in one request. For {@code llama.cpp} and {@code ollama}, the context size of the server is
     * the default and the maximum. Otherwise defaults to {@code modelContext}. Optional.
     */
    public Builder contextTokens(long value) { this.contextTokens = value; return this; }
    /**
     * Maximum number of tokens in one answer of the model. Defaults to {@code modelOutput} for {@code anthropic}, else to the limit of the
     * endpoint. Optional.
     */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /** Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected. See {@link ReasoningEffort}. Optional. */
    public Builder reasoningEffort(String value) { this.reasoningEffort = value; return this; }
    /** Display name. Defaults to the name of the model. Optional. */
    public Builder title(String value) { this.title = value; return this; }

    public ModelChoice build() { return new ModelChoice(Objects.requireNonNull(model, "model is required"), deployment, contextTokens, outputTokens, reasoningEffort, title); }
  }
}
