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
    TokenPricing pricing) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String model;
    private String title;
    private TokenPricing pricing;

    private Builder() {}

    /** Name of the model, and value of the session's option {@code model}. */
    public Builder model(String value) { this.model = value; return this; }
    /** Display name. */
    public Builder title(String value) { this.title = value; return this; }
    /** Price of the model's tokens. Absent if the agent's turns are free. Optional. */
    public Builder pricing(TokenPricing value) { this.pricing = value; return this; }

    public AgentModel build() { return new AgentModel(model, title, pricing); }
  }
}
