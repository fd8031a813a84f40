// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for listing the models of a provider.
 * @param api Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list. Values: {@code openai}, {@code openai-responses}, {@code anthropic}, {@code gemini}, {@code azure}, {@code openrouter}, {@code ollama}, {@code llama.cpp}.
 * @param url Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of {@code INTEGRATION_NETWORKS}. Optional.
 * @param apiKey Value of the provider's key. It is not stored. Without this field and {@code credential}, no key is sent. Optional.
 * @param credential Name of the tenant's credential that has the key. Excludes {@code apiKey}. Optional.
 */
public record ModelListRequest(
    String api,
    String url,
    String apiKey,
    String credential) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "ModelListRequest[api=" + api + ", url=" + url + ", apiKey=" + (apiKey == null ? null : "***") + ", credential=" + credential + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String api;
    private String url;
    private String apiKey;
    private String credential;

    private Builder() {}

    /** Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list. Values: {@code openai}, {@code openai-responses}, {@code anthropic}, {@code gemini}, {@code azure}, {@code openrouter}, {@code ollama}, {@code llama.cpp}. */
    public Builder api(String value) { this.api = value; return this; }
    /** Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of {@code INTEGRATION_NETWORKS}. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** Value of the provider's key. It is not stored. Without this field and {@code credential}, no key is sent. Optional. */
    public Builder apiKey(String value) { this.apiKey = value; return this; }
    /** Name of the tenant's credential that has the key. Excludes {@code apiKey}. Optional. */
    public Builder credential(String value) { this.credential = value; return this; }

    public ModelListRequest build() { return new ModelListRequest(Objects.requireNonNull(api, "api is required"), url, apiKey, credential); }
  }
}
