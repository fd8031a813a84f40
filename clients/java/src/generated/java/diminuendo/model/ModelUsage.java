// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Tokens that a turn has used with one model.
 * @param model Name of the model, as the agent reports it.
 * @param inputTokens Input tokens, including cached ones.
 * @param outputTokens Output tokens, including those of reasoning.
 * @param cachedInputTokens Number of the input tokens that were read from a cache. Absent if the agent does not report it. Optional.
 * @param cacheWriteTokens Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. Optional.
 * @param credits Credits that these tokens were charged. Absent if they were not charged by themselves. Optional.
 * @param unchargedCredits Price of these tokens in a turn that is not charged. Absent if they have no price by themselves. Optional.
 */
public record ModelUsage(
    String model,
    long inputTokens,
    long outputTokens,
    Long cachedInputTokens,
    Long cacheWriteTokens,
    String credits,
    String unchargedCredits) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String model;
    private long inputTokens;
    private long outputTokens;
    private Long cachedInputTokens;
    private Long cacheWriteTokens;
    private String credits;
    private String unchargedCredits;

    private Builder() {}

    /** Name of the model, as the agent reports it. */
    public Builder model(String value) { this.model = value; return this; }
    /** Input tokens, including cached ones. */
    public Builder inputTokens(long value) { this.inputTokens = value; return this; }
    /** Output tokens, including those of reasoning. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /** Number of the input tokens that were read from a cache. Absent if the agent does not report it. Optional. */
    public Builder cachedInputTokens(long value) { this.cachedInputTokens = value; return this; }
    /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. Optional. */
    public Builder cacheWriteTokens(long value) { this.cacheWriteTokens = value; return this; }
    /** Credits that these tokens were charged. Absent if they were not charged by themselves. Optional. */
    public Builder credits(String value) { this.credits = value; return this; }
    /** Price of these tokens in a turn that is not charged. Absent if they have no price by themselves. Optional. */
    public Builder unchargedCredits(String value) { this.unchargedCredits = value; return this; }

    public ModelUsage build() { return new ModelUsage(model, inputTokens, outputTokens, cachedInputTokens, cacheWriteTokens, credits, unchargedCredits); }
  }
}
