// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * Modes, options and commands of a session's agent, as it last reported them.
 * @param modes Available modes and the current one; null if the agent has no modes or has not reported any yet.
 * @param options All options with their current values.
 * @param commands All commands that the agent understands.
 * @param account Sign-in state. Absent if the agent reports none. Optional.
 */
public record AgentSettings(
    @JsonInclude SessionModes modes,
    List<SessionOption> options,
    List<AgentCommand> commands,
    AgentAccount account) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private SessionModes modes;
    private List<SessionOption> options;
    private List<AgentCommand> commands;
    private AgentAccount account;

    private Builder() {}

    /** Available modes and the current one; null if the agent has no modes or has not reported any yet. */
    public Builder modes(SessionModes value) { this.modes = value; return this; }
    /** All options with their current values. */
    public Builder options(List<SessionOption> value) { this.options = value; return this; }
    /** All commands that the agent understands. */
    public Builder commands(List<AgentCommand> value) { this.commands = value; return this; }
    /** Sign-in state. Absent if the agent reports none. Optional. */
    public Builder account(AgentAccount value) { this.account = value; return this; }

    public AgentSettings build() { return new AgentSettings(modes, options, commands, account); }
  }
}
