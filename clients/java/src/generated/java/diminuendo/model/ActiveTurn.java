// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The running turn of a session.
 * @param turnId Turn ID, assigned by the gateway.
 * @param startedAt Start of the turn, in Unix milliseconds.
 * @param text Text that the agent has written in this turn, up to {@code lastSeq}.
 * @param separatedText The same text for display, as in {@code HistoryMessage}. Absent if it equals {@code text}. Optional.
 * @param retry Current wait for the agent's model, as reported by {@code agent.retrying}. Absent if the agent is not waiting. Optional.
 */
public record ActiveTurn(
    String turnId,
    long startedAt,
    String text,
    String separatedText,
    ModelRetry retry) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private long startedAt;
    private String text;
    private String separatedText;
    private ModelRetry retry;

    private Builder() {}

    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Start of the turn, in Unix milliseconds. */
    public Builder startedAt(long value) { this.startedAt = value; return this; }
    /** Text that the agent has written in this turn, up to {@code lastSeq}. */
    public Builder text(String value) { this.text = value; return this; }
    /** The same text for display, as in {@code HistoryMessage}. Absent if it equals {@code text}. Optional. */
    public Builder separatedText(String value) { this.separatedText = value; return this; }
    /** Current wait for the agent's model, as reported by {@code agent.retrying}. Absent if the agent is not waiting. Optional. */
    public Builder retry(ModelRetry value) { this.retry = value; return this; }

    public ActiveTurn build() { return new ActiveTurn(turnId, startedAt, text, separatedText, retry); }
  }
}
