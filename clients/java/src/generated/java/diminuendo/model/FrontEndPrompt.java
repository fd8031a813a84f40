// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Origin and context of a prompt from an AG-UI front end.
 * @param messageId ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool. Optional.
 * @param runId ID of the run that has sent it.
 * @param context Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units. Optional.
 */
public record FrontEndPrompt(
    String messageId,
    String runId,
    String context) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;
    private String runId;
    private String context;

    private Builder() {}

    /** ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool. Optional. */
    public Builder messageId(String value) { this.messageId = value; return this; }
    /** ID of the run that has sent it. */
    public Builder runId(String value) { this.runId = value; return this; }
    /** Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units. Optional. */
    public Builder context(String value) { this.context = value; return this; }

    public FrontEndPrompt build() { return new FrontEndPrompt(messageId, runId, context); }
  }
}
