// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#sessionChanges}. */
public final class SessionChangesService {
  private final Caller caller;

  SessionChangesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default.
   * <p><code>GET /api/v1/sessions/{sessionId}/changes</code>. Requires {@code session:read}.
   */
  public ChangedFilePage list(String sessionId, SessionChangesListParams params, CallOption... options) {
    return caller.fetch(ChangedFilePage.class, new Call("GET", "/api/v1/sessions/{sessionId}/changes", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("scope", params.scope()).query("turnId", params.turnId()).query("checkpoint", params.checkpoint()).query("ignoreWhitespace", params.ignoreWhitespace()).query("fetch", params.fetch()).query("takeCheckpoint", params.takeCheckpoint()));
  }

  /**
   * Lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default.
   * <p><code>GET /api/v1/sessions/{sessionId}/changes</code>. Requires {@code session:read}.
   */
  public ChangedFilePage list(String sessionId, CallOption... options) {
    return caller.fetch(ChangedFilePage.class, new Call("GET", "/api/v1/sessions/{sessionId}/changes", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/changes</code>, and loads the pages on demand. */
  public Items<ChangedFile> listAll(String sessionId, SessionChangesListParams params, CallOption... options) {
    return new Items<>(caller, ChangedFile.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/changes", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("scope", params.scope()).query("turnId", params.turnId()).query("checkpoint", params.checkpoint()).query("ignoreWhitespace", params.ignoreWhitespace()).query("fetch", params.fetch()).query("takeCheckpoint", params.takeCheckpoint()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/changes</code>, and loads the pages on demand. */
  public Items<ChangedFile> listAll(String sessionId, CallOption... options) {
    return new Items<>(caller, ChangedFile.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/changes", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Returns the diff of one file. If git stores it as binary data, a filter that the session runs decodes it first, as git-crypt does.
   * <p><code>GET /api/v1/sessions/{sessionId}/changes/diff</code>. Requires {@code session:read}.
   */
  public FileDiff diff(String sessionId, SessionChangesDiffParams params, CallOption... options) {
    return caller.fetch(FileDiff.class, new Call("GET", "/api/v1/sessions/{sessionId}/changes/diff", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("from", params.from()).query("to", params.to()).query("path", params.path()).query("oldPath", params.oldPath()).query("ignoreWhitespace", params.ignoreWhitespace()));
  }

  /**
   * Downloads the difference as a patch for {@code git apply}, with binary files.
   * <p><code>GET /api/v1/sessions/{sessionId}/changes/patch</code>. Requires {@code session:read}.
   */
  public InputStream patch(String sessionId, SessionChangesPatchParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/sessions/{sessionId}/changes/patch", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("from", params.from()).query("to", params.to()).query("ignoreWhitespace", params.ignoreWhitespace()));
  }
}
