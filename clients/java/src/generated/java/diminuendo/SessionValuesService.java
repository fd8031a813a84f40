// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionValues}. */
public final class SessionValuesService {
  private final Caller caller;

  SessionValuesService(Caller caller) { this.caller = caller; }

  /**
   * Returns the values of a session. Fails with {@code MESSAGE_TOO_LARGE} if they exceed {@code listBytes}.
   * <p><code>GET /api/v1/sessions/{sessionId}/values</code>. Requires {@code session:read}.
   */
  public SessionValueSet read(String sessionId, CallOption... options) {
    return caller.fetch(SessionValueSet.class, new Call("GET", "/api/v1/sessions/{sessionId}/values", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Sets values that the agent of a session can read, also within a turn. Either all changes are applied or none. {@code If-Match} works as it
   * does for the tenant's settings. The agent's model can see the values, so store secrets as credentials instead.
   * <p>An agent reads them from the URL in its variable {@code DIMINUENDO_CONFIG_URL}, or with the tool {@code read_config}.
   * <p><code>PATCH /api/v1/sessions/{sessionId}/values</code>. Requires {@code config:write} and {@code session:read}.
   */
  public SessionValueSet update(String sessionId, SessionValueSet body, CallOption... options) {
    return caller.fetch(SessionValueSet.class, new Call("PATCH", "/api/v1/sessions/{sessionId}/values", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).json(body));
  }
}
