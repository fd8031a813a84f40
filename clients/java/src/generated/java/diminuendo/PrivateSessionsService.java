// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#privateSessions}. */
public final class PrivateSessionsService {
  private final Caller caller;

  PrivateSessionsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the private sessions of all members, with their usage.
   * <p>{@code GET /api/v1/private-sessions}. Requires {@code session:manage}.
   */
  public PrivateSessionPage list(PrivateSessionsListParams params, CallOption... options) {
    return caller.fetch(PrivateSessionPage.class, new Call("GET", "/api/v1/private-sessions", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the private sessions of all members, with their usage.
   * <p>{@code GET /api/v1/private-sessions}. Requires {@code session:manage}.
   */
  public PrivateSessionPage list(CallOption... options) {
    return caller.fetch(PrivateSessionPage.class, new Call("GET", "/api/v1/private-sessions", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/private-sessions}, and loads the pages on demand. */
  public Items<PrivateSession> listAll(PrivateSessionsListParams params, CallOption... options) {
    return new Items<>(caller, PrivateSession.class, () -> new Call("GET", "/api/v1/private-sessions", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/private-sessions}, and loads the pages on demand. */
  public Items<PrivateSession> listAll(CallOption... options) {
    return new Items<>(caller, PrivateSession.class, () -> new Call("GET", "/api/v1/private-sessions", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Opens a private session of another user. Adds the caller to its {@code members}, where its creator sees them, and records {@code session.opened} in
   * the audit log. Has no effect if the caller can see the session already. For an attempt of a comparison,
   * first opens its {@code attemptOf}.
   * <p><code>POST /api/v1/private-sessions/{privateSessionId}/open</code>. Requires {@code session:manage} and {@code session:read}.
   */
  public Session open(String privateSessionId, CallOption... options) {
    return caller.fetch(Session.class, new Call("POST", "/api/v1/private-sessions/{privateSessionId}/open", Call.Mode.KEYED, options, 200).path("privateSessionId", privateSessionId));
  }
}
