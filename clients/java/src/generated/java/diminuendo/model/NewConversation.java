// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for starting a new conversation in a session.
 * @param summary Summary that the agent receives in place of the earlier turns. By default it receives nothing of them. Optional.
 * @param agentType Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
 * session. Choosing one needs {@code session:create}, and in a tenant that restricts approvals the right to approve.
 * <p>The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
 * personal keys if others have directed it, or if its first agent takes none. Optional.
 * @param settings Mode, model and other options of another agent, as in {@code NewSession}. Fails with {@code INVALID_MESSAGE} if the agent stays. Optional.
 */
public record NewConversation(
    String summary,
    String agentType,
    SettingValues settings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String summary;
    private String agentType;
    private SettingValues settings;

    private Builder() {}

    /** Summary that the agent receives in place of the earlier turns. By default it receives nothing of them. Optional. */
    public Builder summary(String value) { this.summary = value; return this; }
    /**
     * Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
     * session. Choosing one needs {@code session:create}, and in a tenant that restricts approvals the right to approve.
     * <p>The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
     * personal keys if others have directed it, or if its first agent takes none. Optional.
     */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Mode, model and other options of another agent, as in {@code NewSession}. Fails with {@code INVALID_MESSAGE} if the agent stays. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }

    public NewConversation build() { return new NewConversation(summary, agentType, settings); }
  }
}
