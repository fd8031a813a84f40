// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A conversation that was started.
 * @param seq {@code seq} of its {@code conversation.started}.
 * @param agentType Agent type of the conversation.
 */
public record ConversationReference(
    long seq,
    String agentType) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long seq;
    private String agentType;

    private Builder() {}

    /** {@code seq} of its {@code conversation.started}. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Agent type of the conversation. */
    public Builder agentType(String value) { this.agentType = value; return this; }

    public ConversationReference build() { return new ConversationReference(seq, agentType); }
  }
}
