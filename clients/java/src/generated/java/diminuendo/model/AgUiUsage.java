// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Tokens of a turn.
 * @param inputTokens Input tokens, including cached ones; 0 if the agent reported none.
 * @param outputTokens Output tokens, including those of the agent's reasoning; 0 if the agent reported none.
 */
public record AgUiUsage(
    long inputTokens,
    long outputTokens) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long inputTokens;
    private long outputTokens;

    private Builder() {}

    /** Input tokens, including cached ones; 0 if the agent reported none. */
    public Builder inputTokens(long value) { this.inputTokens = value; return this; }
    /** Output tokens, including those of the agent's reasoning; 0 if the agent reported none. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }

    public AgUiUsage build() { return new AgUiUsage(inputTokens, outputTokens); }
  }
}
