// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for ending a pause.
 * @param agentType Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays. Optional.
 */
public record PauseEnd(
    String agentType) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;

    private Builder() {}

    /** Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }

    public PauseEnd build() { return new PauseEnd(agentType); }
  }
}
