// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Price of tokens in credits.
 * @param inputTokens Credits for 1,000 input tokens. Default: {@code "0"}. Optional.
 * @param cachedInputTokens Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. Optional.
 * @param cacheWriteTokens Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. Optional.
 * @param outputTokens Credits for 1,000 output tokens. Default: {@code "0"}. Optional.
 */
public record TokenPricing(
    String inputTokens,
    String cachedInputTokens,
    String cacheWriteTokens,
    String outputTokens) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String inputTokens;
    private String cachedInputTokens;
    private String cacheWriteTokens;
    private String outputTokens;

    private Builder() {}

    /** Credits for 1,000 input tokens. Default: {@code "0"}. Optional. */
    public Builder inputTokens(String value) { this.inputTokens = value; return this; }
    /** Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. Optional. */
    public Builder cachedInputTokens(String value) { this.cachedInputTokens = value; return this; }
    /** Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. Optional. */
    public Builder cacheWriteTokens(String value) { this.cacheWriteTokens = value; return this; }
    /** Credits for 1,000 output tokens. Default: {@code "0"}. Optional. */
    public Builder outputTokens(String value) { this.outputTokens = value; return this; }

    public TokenPricing build() { return new TokenPricing(inputTokens, cachedInputTokens, cacheWriteTokens, outputTokens); }
  }
}
