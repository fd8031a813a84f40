// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Usage of all turns in a group.
 * <p>The key proxy and model agents count tokens by these rules:
 * <ul>
 * <li>A complete response counts as reported. Anthropic's compactions, advisors and attempts before a fallback are added, each at the price of its model.
 * <li>An HTTP error counts nothing. A failure inside a stream, before any output, counts only the tokens that it reports.
 * <li>A request that Anthropic declines before any output counts nothing in the categories {@code cyber}, {@code cryptanalysis} and {@code general_harms}, or without a category. Otherwise it counts as reported.
 * <li>A response that is stopped, is cut off, fails after output has begun or has no usage counts as reported, plus an estimate of the rest at 4 bytes a token.
 * </ul>
 * <p>Without the key proxy, these figures are inexact:
 * <ul>
 * <li>An agent reports its cost as a total for the session, and a turn costs the increase. If a restarted agent counts from zero and its first report exceeds the stored total, that turn is undercharged.
 * <li>For a sub-agent of Codex, output counts as input, and the previous request as cached.
 * <li>Claude Code reports the tokens of its sub-agents only by model. Prices include them, except in the first turn after it has reopened a session.
 * </ul>
 * @param key Value that the turns have in common: a day in UTC, the ID of a session, user or project, an agent type, or the name of a model.
 * Empty for turns without a project, of an unknown model, or that an agent started by itself.
 * @param name Current name of the session, or address of the user. Absent if there is none. Optional.
 * @param turns Number of turns that ended, without those that were stopped or failed before they used anything. By model, a turn counts for each model that it used.
 * @param inputTokens Input tokens, including cached ones.
 * @param cachedInputTokens Number of the input tokens that were read from a cache.
 * @param cacheWriteTokens Number of the input tokens that were written to a cache. Absent if it is 0. Optional.
 * @param outputTokens Output tokens.
 * @param credits Credits that the turns were charged.
 * @param unchargedCredits Price of the turns that were not charged because the tenant was never granted credits. Absent if it is 0. Optional.
 */
public record UsageItem(
    String key,
    String name,
    long turns,
    long inputTokens,
    long cachedInputTokens,
    Long cacheWriteTokens,
    long outputTokens,
    String credits,
    String unchargedCredits) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String key;
    private String name;
    private long turns;
    private long inputTokens;
    private long cachedInputTokens;
    private Long cacheWriteTokens;
    private long outputTokens;
    private String credits;
    private String unchargedCredits;

    private Builder() {}

    /**
     * Value that the turns have in common: a day in UTC, the ID of a session, user or project, an agent type, or the name of a model.
     * Empty for turns without a project, of an unknown model, or that an agent started by itself.
     */
    public Builder key(String value) { this.key = value; return this; }
    /** Current name of the session, or address of the user. Absent if there is none. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Number of turns that ended, without those that were stopped or failed before they used anything. By model, a turn counts for each model that it used. */
    public Builder turns(long value) { this.turns = value; return this; }
    /** Input tokens, including cached ones. */
    public Builder inputTokens(long value) { this.inputTokens = value; return this; }
    /** Number of the input tokens that were read from a cache. */
    public Builder cachedInputTokens(long value) { this.cachedInputTokens = value; return this; }
    /** Number of the input tokens that were written to a cache. Absent if it is 0. Optional. */
    public Builder cacheWriteTokens(long value) { this.cacheWriteTokens = value; return this; }
    /** Output tokens. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /** Credits that the turns were charged. */
    public Builder credits(String value) { this.credits = value; return this; }
    /** Price of the turns that were not charged because the tenant was never granted credits. Absent if it is 0. Optional. */
    public Builder unchargedCredits(String value) { this.unchargedCredits = value; return this; }

    public UsageItem build() { return new UsageItem(key, name, turns, inputTokens, cachedInputTokens, cacheWriteTokens, outputTokens, credits, unchargedCredits); }
  }
}
