// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;
import java.util.List;

/** The endpoints of {@link Services#files}. */
public final class FilesService {
  private final Caller caller;

  FilesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's uploaded files, newest first.
   * <p>{@code GET /api/v1/files}. Requires {@code file:read}.
   */
  public UploadedFilePage list(FilesListParams params, CallOption... options) {
    return caller.fetch(UploadedFilePage.class, new Call("GET", "/api/v1/files", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("deleted", params.deleted()));
  }

  /**
   * Lists the tenant's uploaded files, newest first.
   * <p>{@code GET /api/v1/files}. Requires {@code file:read}.
   */
  public UploadedFilePage list(CallOption... options) {
    return caller.fetch(UploadedFilePage.class, new Call("GET", "/api/v1/files", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/files}, and loads the pages on demand. */
  public Items<UploadedFile> listAll(FilesListParams params, CallOption... options) {
    return new Items<>(caller, UploadedFile.class, () -> new Call("GET", "/api/v1/files", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("deleted", params.deleted()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/files}, and loads the pages on demand. */
  public Items<UploadedFile> listAll(CallOption... options) {
    return new Items<>(caller, UploadedFile.class, () -> new Call("GET", "/api/v1/files", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns the tenant's quota for files, and how much of it is used.
   * <p>{@code GET /api/v1/files/usage}. Requires {@code file:read}.
   */
  public FileUsage usage(CallOption... options) {
    return caller.fetch(FileUsage.class, new Call("GET", "/api/v1/files/usage", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Uploads files, for example to send them with prompts ({@code fileId}). The body is a form ({@code multipart/form-data}) with one or more
   * files, at most {@code uploadedFiles}; other fields are ignored. Fails with {@code FILE_TOO_LARGE} if a file exceeds {@code uploadBytes}, or all
   * together exceed {@code uploadFormBytes}. If the request fails or is cut off, nothing is stored; {@code /api/v1/uploads} can resume instead. A
   * file that no prompt has used is deleted {@code unusedUploadTime} after its upload, unless {@code keep} is set.
   * <p>{@code POST /api/v1/files}. Requires {@code file:write}.
   */
  public Upload create(List<FileUpload> body, FilesCreateParams params, CallOption... options) {
    return caller.fetch(Upload.class, new Call("POST", "/api/v1/files", Call.Mode.KEYED, options, 201).query("keep", params.keep()).query("draft", params.draft()).files(body));
  }

  /**
   * Uploads files, for example to send them with prompts ({@code fileId}). The body is a form ({@code multipart/form-data}) with one or more
   * files, at most {@code uploadedFiles}; other fields are ignored. Fails with {@code FILE_TOO_LARGE} if a file exceeds {@code uploadBytes}, or all
   * together exceed {@code uploadFormBytes}. If the request fails or is cut off, nothing is stored; {@code /api/v1/uploads} can resume instead. A
   * file that no prompt has used is deleted {@code unusedUploadTime} after its upload, unless {@code keep} is set.
   * <p>{@code POST /api/v1/files}. Requires {@code file:write}.
   */
  public Upload create(List<FileUpload> body, CallOption... options) {
    return caller.fetch(Upload.class, new Call("POST", "/api/v1/files", Call.Mode.KEYED, options, 201).files(body));
  }

  /**
   * Returns the name, type and size of an uploaded file.
   * <p><code>GET /api/v1/files/{fileId}</code>. Requires {@code file:read}.
   */
  public UploadedFile read(String fileId, CallOption... options) {
    return caller.fetch(UploadedFile.class, new Call("GET", "/api/v1/files/{fileId}", Call.Mode.PLAIN, options, 200).path("fileId", fileId));
  }

  /**
   * Deletes an uploaded file. It can be restored for {@code deletedFileTime}, and counts against the quota until then. Deleting a file of
   * another user requires {@code file:manage}. Sessions keep their own copies of the files that were sent with their prompts, also in queued
   * turns.
   * <p><code>DELETE /api/v1/files/{fileId}</code>. Requires {@code file:write}.
   */
  public void delete(String fileId, FilesDeleteParams params, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/files/{fileId}", Call.Mode.PLAIN, options, 204).path("fileId", fileId).query("permanent", params.permanent()));
  }

  /**
   * Deletes an uploaded file. It can be restored for {@code deletedFileTime}, and counts against the quota until then. Deleting a file of
   * another user requires {@code file:manage}. Sessions keep their own copies of the files that were sent with their prompts, also in queued
   * turns.
   * <p><code>DELETE /api/v1/files/{fileId}</code>. Requires {@code file:write}.
   */
  public void delete(String fileId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/files/{fileId}", Call.Mode.PLAIN, options, 204).path("fileId", fileId));
  }

  /**
   * Restores a deleted file. It then stays until somebody deletes it again. Restoring a file of another user requires {@code file:manage}. A
   * file that is not deleted stays unchanged.
   * <p><code>POST /api/v1/files/{fileId}/restore</code>. Requires {@code file:write}.
   */
  public UploadedFile restore(String fileId, CallOption... options) {
    return caller.fetch(UploadedFile.class, new Call("POST", "/api/v1/files/{fileId}/restore", Call.Mode.KEYED, options, 200).path("fileId", fileId));
  }

  /**
   * Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
   * <p><code>GET /api/v1/files/{fileId}/content</code>. Requires {@code file:read}.
   */
  public InputStream content(String fileId, FilesContentParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/files/{fileId}/content", Call.Mode.PLAIN, options, 200, 206).path("fileId", fileId).header("range", params.range()).header("if-range", params.ifRange()));
  }

  /**
   * Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
   * <p><code>GET /api/v1/files/{fileId}/content</code>. Requires {@code file:read}.
   */
  public InputStream content(String fileId, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/files/{fileId}/content", Call.Mode.PLAIN, options, 200, 206).path("fileId", fileId));
  }

  /**
   * Creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
   * deleted, and when the caller may no longer read the file.
   * <p><code>POST /api/v1/files/{fileId}/sign</code>. Requires {@code file:read}.
   */
  public FileLink sign(String fileId, NewFileLink body, CallOption... options) {
    return caller.fetch(FileLink.class, new Call("POST", "/api/v1/files/{fileId}/sign", Call.Mode.PLAIN, options, 200).path("fileId", fileId).json(body));
  }
}
