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
    Long contextTokens) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String model;
    private String title;
    private Long contextTokens;

    private Builder() {}

    /** Name of the model, as the endpoint knows it. */
    public Builder model(String value) { this.model = value; return this; }
    /** Display name. */
    public Builder title(String value) { this.title = value; return this; }
    /** Maximum number of tokens that the model can process in one request. Absent if the provider does not list it. Optional. */
    public Builder contextTokens(long value) { this.contextTokens = value; return this; }

    public ListedModel build() { return new ListedModel(model, title, contextTokens); }
  }
}
