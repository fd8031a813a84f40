// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The language models of a provider.
 * <p>For Azure, these are the models that a resource can deploy, not its deployments.
 * @param items Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts.
 * @param truncated True if the provider has further models.
 */
public record ModelList(
    List<ListedModel> items,
    boolean truncated) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<ListedModel> items;
    private boolean truncated;

    private Builder() {}

    /** Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts. */
    public Builder items(List<ListedModel> value) { this.items = value; return this; }
    /** True if the provider has further models. */
    public Builder truncated(boolean value) { this.truncated = value; return this; }

    public ModelList build() { return new ModelList(items, truncated); }
  }
}
