// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionDiscards}. */
public final class SessionDiscardsService {
  private final Caller caller;

  SessionDiscardsService(Caller caller) { this.caller = caller; }

  /**
   * Discards the changes of a file, or one hunk of them. Edits since the review stay. If they overlap the changes, or the changes are
   * already gone, it fails with {@code CONFLICT} and a detail for {@code /body/to}: review the file again.
   * <p><code>POST /api/v1/sessions/{sessionId}/discards</code>. Requires {@code session:write}.
   */
  public DiscardReceipt create(String sessionId, NewDiscard body, CallOption... options) {
    return caller.fetch(DiscardReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/discards", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Undoes a discard. Later edits stay. If they overlap the discarded changes, it fails with {@code CONFLICT} and a detail for {@code /body/overwrite}.
   * Undoing it a second time changes nothing.
   * <p>The repair of a landing returns with its commits if the session has not changed since, and otherwise as uncommitted changes.
   * <p><code>POST /api/v1/sessions/{sessionId}/discards/{discardId}/undo</code>. Requires {@code session:write}.
   */
  public DiscardReceipt undo(String sessionId, String discardId, NewUndo body, CallOption... options) {
    return caller.fetch(DiscardReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/discards/{discardId}/undo", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).path("discardId", discardId).json(body));
  }
}
