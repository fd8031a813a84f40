// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionSettings}. */
public final class SessionSettingsService {
  private final Caller caller;

  SessionSettingsService(Caller caller) { this.caller = caller; }

  /**
   * Returns the modes, options and commands of a session's agent, as it last reported them. Does not start the agent.
   * <p><code>GET /api/v1/sessions/{sessionId}/settings</code>. Requires {@code session:read}.
   */
  public AgentSettings read(String sessionId, CallOption... options) {
    return caller.fetch(AgentSettings.class, new Call("GET", "/api/v1/sessions/{sessionId}/settings", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Changes the mode or options of a session's agent, and returns its settings after the change. Starts the agent if necessary. If the
   * agent does not have one of the settings, none is changed.
   * <p><code>PATCH /api/v1/sessions/{sessionId}/settings</code>. Requires {@code session:write}.
   */
  public AgentSettings update(String sessionId, AgentSettingsPatch body, CallOption... options) {
    return caller.fetch(AgentSettings.class, new Call("PATCH", "/api/v1/sessions/{sessionId}/settings", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).json(body));
  }
}
