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
   * <ul>
   * <li>The URL returns all values as an object, or one value if you append a slash and its percent-encoded key. Above 1 MiB in total, read values by key. A missing key has status 404, and an unavailable store 503. The URL is on the session's loopback, so a sandbox needs no permitted host.
   * <li>A model agent with any {@code tools} gets {@code read_config} from the first turn at whose start the session has a value. The tool needs no permission.
   * <li>An agent cannot write values, or read other scopes or sessions. Terminals, commands that an editor runs, and agents on Podium have no access.
   * <li>A rewind keeps the values, and deleting the session deletes them. A fork or an attempt of a comparison starts with a copy of the present values, and a reviewer gets none. If the store is unavailable, a fork starts without them. Its first turn warns of that, unless the gateway has restarted or the fork has moved.
   * </ul>
   * <p><code>PATCH /api/v1/sessions/{sessionId}/values</code>. Requires {@code config:write} and {@code session:read}.
   */
  public SessionValueSet update(String sessionId, SessionValueSet body, CallOption... options) {
    return caller.fetch(SessionValueSet.class, new Call("PATCH", "/api/v1/sessions/{sessionId}/values", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).json(body));
  }
}
