// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Tokens of a turn.
 * @param inputTokens Input tokens, including cached ones; 0 if the agent reported none.
 * @param outputTokens Output tokens, including those of the agent's reasoning; 0 if the agent reported none.
 */
public record AgUiUsage(
    long inputTokens,
    long outputTokens) {}
