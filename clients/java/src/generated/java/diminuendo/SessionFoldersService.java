// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionFolders}. */
public final class SessionFoldersService {
  private final Caller caller;

  SessionFoldersService(Caller caller) { this.caller = caller; }

  /**
   * Returns the path of the workspace.
   * <p><code>GET /api/v1/sessions/{sessionId}/folder</code>. Requires {@code session:read}.
   */
  public SessionFolder read(String sessionId, CallOption... options) {
    return caller.fetch(SessionFolder.class, new Call("GET", "/api/v1/sessions/{sessionId}/folder", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }
}
