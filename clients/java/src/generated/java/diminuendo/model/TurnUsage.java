// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Usage of a turn as reported by the agent.
 * @param inputTokens Input tokens, including cached ones; 0 if the agent reported none.
 * @param outputTokens Output tokens, including those of the agent's reasoning; 0 if the agent reported none.
 * @param cachedInputTokens Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. Optional.
 * @param cacheWriteTokens Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. Optional.
 * @param models Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the
 * requests of their subagents only here. Optional.
 * @param cost Cost of the turn. Absent if the agent reported none. Optional.
 * @param meteredByProxy True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
 * to the agent's report. Absent if the agent has reported all of them. Optional.
 * @param credits Credits that the turn was charged. Absent if it is not charged. Optional.
 * @param unchargedCredits Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and {@code maxCost}. Optional.
 */
public record TurnUsage(
    long inputTokens,
    long outputTokens,
    Long cachedInputTokens,
    Long cacheWriteTokens,
    List<ModelUsage> models,
    Cost cost,
    Boolean meteredByProxy,
    String credits,
    String unchargedCredits) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long inputTokens;
    private long outputTokens;
    private Long cachedInputTokens;
    private Long cacheWriteTokens;
    private List<ModelUsage> models;
    private Cost cost;
    private Boolean meteredByProxy;
    private String credits;
    private String unchargedCredits;

    private Builder() {}

    /** Input tokens, including cached ones; 0 if the agent reported none. */
    public Builder inputTokens(long value) { this.inputTokens = value; return this; }
    /** Output tokens, including those of the agent's reasoning; 0 if the agent reported none. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /** Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. Optional. */
    public Builder cachedInputTokens(long value) { this.cachedInputTokens = value; return this; }
    /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. Optional. */
    public Builder cacheWriteTokens(long value) { this.cacheWriteTokens = value; return this; }
    /**
     * Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the
     * requests of their subagents only here. Optional.
     */
    public Builder models(List<ModelUsage> value) { this.models = value; return this; }
    /** Cost of the turn. Absent if the agent reported none. Optional. */
    public Builder cost(Cost value) { this.cost = value; return this; }
    /**
     * True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
     * to the agent's report. Absent if the agent has reported all of them. Optional.
     */
    public Builder meteredByProxy(boolean value) { this.meteredByProxy = value; return this; }
    /** Credits that the turn was charged. Absent if it is not charged. Optional. */
    public Builder credits(String value) { this.credits = value; return this; }
    /** Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and {@code maxCost}. Optional. */
    public Builder unchargedCredits(String value) { this.unchargedCredits = value; return this; }

    public TurnUsage build() { return new TurnUsage(inputTokens, outputTokens, cachedInputTokens, cacheWriteTokens, models, cost, meteredByProxy, credits, unchargedCredits); }
  }
}
