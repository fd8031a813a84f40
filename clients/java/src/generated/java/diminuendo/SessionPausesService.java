// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionPauses}. */
public final class SessionPausesService {
  private final Caller caller;

  SessionPausesService(Caller caller) { this.caller = caller; }

  /**
   * Continues a paused session now: first the interrupted work, then the queued turns. Fails with {@code INVALID_STATE} if the session is not
   * paused. Another agent requires {@code session:create}, and fails as in a new conversation.
   * <p><code>POST /api/v1/sessions/{sessionId}/pause/resume</code>. Requires {@code session:write}.
   */
  public void resume(String sessionId, PauseEnd body, CallOption... options) {
    caller.perform(new Call("POST", "/api/v1/sessions/{sessionId}/pause/resume", Call.Mode.KEYED, options, 204).path("sessionId", sessionId).json(body));
  }

  /**
   * Ends a pause without continuing: withdraws the interrupted work and all queued turns. Fails with {@code INVALID_STATE} if the session is not
   * paused.
   * <p><code>POST /api/v1/sessions/{sessionId}/pause/stop</code>. Requires {@code session:write}.
   */
  public void stop(String sessionId, CallOption... options) {
    caller.perform(new Call("POST", "/api/v1/sessions/{sessionId}/pause/stop", Call.Mode.KEYED, options, 204).path("sessionId", sessionId));
  }
}
