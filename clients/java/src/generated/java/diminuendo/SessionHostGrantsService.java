// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionHostGrants}. */
public final class SessionHostGrantsService {
  private final Caller caller;

  SessionHostGrantsService(Caller caller) { this.caller = caller; }

  /**
   * Returns the host grants of a session and of its repository.
   * <p><code>GET /api/v1/sessions/{sessionId}/host-grants</code>. Requires {@code session:read}.
   */
  public SessionHostAccess read(String sessionId, SessionHostGrantsReadParams params, CallOption... options) {
    return caller.fetch(SessionHostAccess.class, new Call("GET", "/api/v1/sessions/{sessionId}/host-grants", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("host", params.host()));
  }

  /**
   * Returns the host grants of a session and of its repository.
   * <p><code>GET /api/v1/sessions/{sessionId}/host-grants</code>. Requires {@code session:read}.
   */
  public SessionHostAccess read(String sessionId, CallOption... options) {
    return caller.fetch(SessionHostAccess.class, new Call("GET", "/api/v1/sessions/{sessionId}/host-grants", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Permits a host for the session or its repository, also for running programs. The scope {@code repository} also needs {@code integration:manage}.
   * Fails with {@code FORBIDDEN} for an API key, because an agent may hold one, and with {@code CONFLICT} if the grant exists. Fails with
   * {@code INVALID_STATE} if the operator or the restrictions of the session exclude the host, if there is no repository, and beyond {@code hostGrants}.
   * <p><code>POST /api/v1/sessions/{sessionId}/host-grants</code>. Requires {@code session:write} and {@code host:grant}.
   */
  public HostGrant create(String sessionId, NewHostGrant body, CallOption... options) {
    return caller.fetch(HostGrant.class, new Call("POST", "/api/v1/sessions/{sessionId}/host-grants", Call.Mode.KEYED, options, 201).path("sessionId", sessionId).json(body));
  }

  /**
   * Revokes a host grant with the scope {@code session}. New connections fail at once, and open ones are closed.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/host-grants/{grantId}</code>. Requires {@code session:write}.
   */
  public void delete(String sessionId, String grantId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sessions/{sessionId}/host-grants/{grantId}", Call.Mode.KEYED, options, 204).path("sessionId", sessionId).path("grantId", grantId));
  }
}
