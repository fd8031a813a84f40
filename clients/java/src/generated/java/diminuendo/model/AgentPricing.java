// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Price of an agent's turns in credits. Tenants that were never granted credits are not charged, but their limits apply.
 * @param reserve Credits to reserve before a turn starts, at least the cost of one request to the model. The turn fails with {@code INSUFFICIENT_CREDITS} if
 * the balance is lower. A running turn reserves as much again whenever it has used 80 %.
 * @param turn Credits for each turn. Default: {@code "0"}. Optional.
 * @param inputTokens Credits for 1,000 input tokens. Default: {@code "0"}. Optional.
 * @param cachedInputTokens Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. Optional.
 * @param cacheWriteTokens Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. Optional.
 * @param outputTokens Credits for 1,000 output tokens. Default: {@code "0"}. Optional.
 * @param models Prices of certain models, for agents that report the tokens of each model. The keys are names of models or their prefixes; the
 * longest that matches is used. Tokens of other models have the agent's price. Optional.
 * @param cost Credits for a cost of 1 that the agent reports, by currency, for example {@code USD}. If it applies, tokens are not charged. Optional.
 * @param unreported Credits for a turn about whose usage the agent reports nothing. Defaults to {@code reserve}. Optional.
 */
public record AgentPricing(
    String reserve,
    String turn,
    String inputTokens,
    String cachedInputTokens,
    String cacheWriteTokens,
    String outputTokens,
    Map<String, TokenPricing> models,
    Map<String, String> cost,
    String unreported) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reserve;
    private String turn;
    private String inputTokens;
    private String cachedInputTokens;
    private String cacheWriteTokens;
    private String outputTokens;
    private Map<String, TokenPricing> models;
    private Map<String, String> cost;
    private String unreported;

    private Builder() {}

    /**
     * Credits to reserve before a turn starts, at least the cost of one request to the model. The turn fails with {@code INSUFFICIENT_CREDITS} if
     * the balance is lower. A running turn reserves as much again whenever it has used 80 %.
     */
    public Builder reserve(String value) { this.reserve = value; return this; }
    /** Credits for each turn. Default: {@code "0"}. Optional. */
    public Builder turn(String value) { this.turn = value; return this; }
    /** Credits for 1,000 input tokens. Default: {@code "0"}. Optional. */
    public Builder inputTokens(String value) { this.inputTokens = value; return this; }
    /** Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. Optional. */
    public Builder cachedInputTokens(String value) { this.cachedInputTokens = value; return this; }
    /** Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. Optional. */
    public Builder cacheWriteTokens(String value) { this.cacheWriteTokens = value; return this; }
    /** Credits for 1,000 output tokens. Default: {@code "0"}. Optional. */
    public Builder outputTokens(String value) { this.outputTokens = value; return this; }
    /**
     * Prices of certain models, for agents that report the tokens of each model. The keys are names of models or their prefixes; the
     * longest that matches is used. Tokens of other models have the agent's price. Optional.
     */
    public Builder models(Map<String, TokenPricing> value) { this.models = value; return this; }
    /** Credits for a cost of 1 that the agent reports, by currency, for example {@code USD}. If it applies, tokens are not charged. Optional. */
    public Builder cost(Map<String, String> value) { this.cost = value; return this; }
    /** Credits for a turn about whose usage the agent reports nothing. Defaults to {@code reserve}. Optional. */
    public Builder unreported(String value) { this.unreported = value; return this; }

    public AgentPricing build() { return new AgentPricing(Objects.requireNonNull(reserve, "reserve is required"), turn, inputTokens, cachedInputTokens, cacheWriteTokens, outputTokens, models, cost, unreported); }
  }
}
