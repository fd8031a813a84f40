// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#sessionFiles}. */
public final class SessionFilesService {
  private final Caller caller;

  SessionFilesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the files and folders in a folder of a session's workspace.
   * <p><code>GET /api/v1/sessions/{sessionId}/files</code>. Requires {@code session:read}.
   */
  public FilePage list(String sessionId, SessionFilesListParams params, CallOption... options) {
    return caller.fetch(FilePage.class, new Call("GET", "/api/v1/sessions/{sessionId}/files", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("path", params.path()).query("depth", params.depth()));
  }

  /**
   * Lists the files and folders in a folder of a session's workspace.
   * <p><code>GET /api/v1/sessions/{sessionId}/files</code>. Requires {@code session:read}.
   */
  public FilePage list(String sessionId, CallOption... options) {
    return caller.fetch(FilePage.class, new Call("GET", "/api/v1/sessions/{sessionId}/files", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/files</code>, and loads the pages on demand. */
  public Items<FileEntry> listAll(String sessionId, SessionFilesListParams params, CallOption... options) {
    return new Items<>(caller, FileEntry.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/files", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("path", params.path()).query("depth", params.depth()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/files</code>, and loads the pages on demand. */
  public Items<FileEntry> listAll(String sessionId, CallOption... options) {
    return new Items<>(caller, FileEntry.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/files", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Finds files and folders of a session's workspace by their paths. Omits folders that {@code .gitignore} names, and those of tools, such as
   * {@code node_modules}. In a large workspace, the result may be some seconds old.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/matches</code>. Requires {@code session:read}.
   */
  public PathMatches find(String sessionId, SessionFilesFindParams params, CallOption... options) {
    return caller.fetch(PathMatches.class, new Call("GET", "/api/v1/sessions/{sessionId}/files/matches", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("query", params.query()));
  }

  /**
   * Finds files and folders of a session's workspace by their paths. Omits folders that {@code .gitignore} names, and those of tools, such as
   * {@code node_modules}. In a large workspace, the result may be some seconds old.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/matches</code>. Requires {@code session:read}.
   */
  public PathMatches find(String sessionId, CallOption... options) {
    return caller.fetch(PathMatches.class, new Call("GET", "/api/v1/sessions/{sessionId}/files/matches", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Returns the current content of a workspace file. Fails with {@code FILE_TOO_LARGE} if it exceeds {@code fileBytes}.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/content</code>. Requires {@code session:read}.
   */
  public FileContents content(String sessionId, SessionFilesContentParams params, CallOption... options) {
    return caller.fetch(FileContents.class, new Call("GET", "/api/v1/sessions/{sessionId}/files/content", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("path", params.path()));
  }

  /**
   * Downloads the current content of a workspace file of any size. Browsers save it, and never run anything in it. Fails with
   * {@code FILE_TOO_LARGE} for a sparse file with more than 1 GiB of holes.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/raw</code>. Requires {@code session:read}.
   */
  public InputStream download(String sessionId, SessionFilesDownloadParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/sessions/{sessionId}/files/raw", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("path", params.path()));
  }

  /**
   * Creates or replaces a workspace file, also while a turn runs. Replacing requires {@code If-Match}, and fails with {@code PRECONDITION_FAILED}
   * without it. The file keeps its permissions, and missing folders are created. Both the earlier and the new content get a version, and
   * {@code file_saved} reports it. The agent is not informed.
   * <p>Fails with {@code FILE_TOO_LARGE} above {@code iterationBytes}, with {@code CONFLICT} if no file can be written at the path, with {@code FORBIDDEN} below
   * {@code .git} and in the personal session of another user, and with {@code INVALID_STATE} if the session's repository is not cloned soon, or while a
   * slow change runs, such as a commit.
   * <p>{@code If-Match: *} replaces any content. Files in ignored folders get versions too. The gateway follows a symlink within the workspace.
   * <p><code>PUT /api/v1/sessions/{sessionId}/files/raw</code>. Requires {@code session:write}.
   */
  public SavedFile save(String sessionId, byte[] body, SessionFilesSaveParams params, CallOption... options) {
    return caller.fetch(SavedFile.class, new Call("PUT", "/api/v1/sessions/{sessionId}/files/raw", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("path", params.path()).bytes("application/octet-stream", body));
  }

  /**
   * Lists the stored versions of a workspace file. Files whose changes no event has reported have none.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/history</code>. Requires {@code session:read}.
   */
  public FileIterationPage history(String sessionId, SessionFilesHistoryParams params, CallOption... options) {
    return caller.fetch(FileIterationPage.class, new Call("GET", "/api/v1/sessions/{sessionId}/files/history", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("path", params.path()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/sessions/{sessionId}/files/history</code>, and loads the pages on demand. */
  public Items<FileIteration> historyAll(String sessionId, SessionFilesHistoryParams params, CallOption... options) {
    return new Items<>(caller, FileIteration.class, () -> new Call("GET", "/api/v1/sessions/{sessionId}/files/history", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("limit", params.limit()).query("cursor", params.cursor()).query("path", params.path()));
  }

  /**
   * Returns a stored version of a workspace file. Fails with {@code FILE_TOO_LARGE} if it exceeds {@code fileBytes}.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/at/{iteration}</code>. Requires {@code session:read}.
   */
  public FileContents at(String sessionId, long iteration, SessionFilesAtParams params, CallOption... options) {
    return caller.fetch(FileContents.class, new Call("GET", "/api/v1/sessions/{sessionId}/files/at/{iteration}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("iteration", iteration).query("path", params.path()));
  }

  /**
   * Downloads a stored file by its hash. Images and other large media from the agent are stored, and so are the versions of
   * workspace files. The content for a hash never changes.
   * <p><code>GET /api/v1/sessions/{sessionId}/files/kept/{hash}</code>. Requires {@code session:read}.
   */
  public InputStream kept(String sessionId, String hash, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/sessions/{sessionId}/files/kept/{hash}", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).path("hash", hash));
  }
}
