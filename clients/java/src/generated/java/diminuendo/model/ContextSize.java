// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Size of the conversation that an agent's model reads, in tokens.
 * @param used Tokens in the context after the latest request to the model. Decreases when the agent compacts the conversation.
 * @param size Tokens that the context can hold.
 */
public record ContextSize(
    long used,
    long size) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long used;
    private long size;

    private Builder() {}

    /** Tokens in the context after the latest request to the model. Decreases when the agent compacts the conversation. */
    public Builder used(long value) { this.used = value; return this; }
    /** Tokens that the context can hold. */
    public Builder size(long value) { this.size = value; return this; }

    public ContextSize build() { return new ContextSize(used, size); }
  }
}
