// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The modes that an agent can work in, and the current one.
 * @param currentModeId The {@code modeId} of the current mode.
 * @param available All modes of the agent.
 */
public record SessionModes(
    String currentModeId,
    List<SessionMode> available) {}
