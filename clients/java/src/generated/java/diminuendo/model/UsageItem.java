// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Usage of all turns in a group.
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
    String unchargedCredits) {}
