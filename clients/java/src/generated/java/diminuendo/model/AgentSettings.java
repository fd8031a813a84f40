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
    AgentAccount account) {}
