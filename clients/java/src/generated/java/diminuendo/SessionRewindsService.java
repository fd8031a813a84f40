// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionRewinds}. */
public final class SessionRewindsService {
  private final Caller caller;

  SessionRewindsService(Caller caller) { this.caller = caller; }

  /**
   * Returns what a rewind would delete and restore. Changes no file. Fails like the rewind itself.
   * <p><code>GET /api/v1/sessions/{sessionId}/rewind</code>. Requires {@code session:write}.
   */
  public RewindPreview preview(String sessionId, SessionRewindsPreviewParams params, CallOption... options) {
    return caller.fetch(RewindPreview.class, new Call("GET", "/api/v1/sessions/{sessionId}/rewind", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("turnId", params.turnId()));
  }
}
