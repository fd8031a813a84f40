// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionQueue}. */
public final class SessionQueueService {
  private final Caller caller;

  SessionQueueService(Caller caller) { this.caller = caller; }

  /**
   * Lists the queued turns of a session in the order in which they will run. The running turn is not included.
   * <p><code>GET /api/v1/sessions/{sessionId}/queue</code>. Requires {@code session:read}.
   */
  public TurnQueue list(String sessionId, CallOption... options) {
    return caller.fetch(TurnQueue.class, new Call("GET", "/api/v1/sessions/{sessionId}/queue", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Changes the text of a queued turn, or moves it. Fails with {@code TURN_NOT_QUEUED} if it has started in the meantime.
   * <p><code>PATCH /api/v1/sessions/{sessionId}/queue/{turnId}</code>. Requires {@code session:write}.
   */
  public TurnReceipt update(String sessionId, String turnId, QueuedTurnPatch body, CallOption... options) {
    return caller.fetch(TurnReceipt.class, new Call("PATCH", "/api/v1/sessions/{sessionId}/queue/{turnId}", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("turnId", turnId).json(body));
  }

  /**
   * Withdraws a queued turn, and releases its credits. Fails with {@code TURN_NOT_QUEUED} if it has started in the meantime.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/queue/{turnId}</code>. Requires {@code session:write}.
   */
  public void withdraw(String sessionId, String turnId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sessions/{sessionId}/queue/{turnId}", Call.Mode.KEYED, options, 204).path("sessionId", sessionId).path("turnId", turnId));
  }
}
