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
   * <p>Each file counts with its full size, although files with equal content share one object within a tenant. Tenants never share objects.
   * To free space, delete files permanently, discard unfinished uploads, delete imported sessions or rooms, or lower a room's
   * {@code history.limit}. Inboxes do not count. The history of rooms is measured up to 30 seconds late, and can exceed the quota meanwhile.
   * <p>At its start and once a day, the gateway removes expired files and uploads, and content that no file has had for a day.
   * <p>{@code GET /api/v1/files/usage}. Requires {@code file:read}.
   */
  public FileUsage usage(CallOption... options) {
    return caller.fetch(FileUsage.class, new Call("GET", "/api/v1/files/usage", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Uploads files, for example to send them with prompts ({@code fileId}). The body is a form ({@code multipart/form-data}) with one or more
   * files, at most {@code uploadedFiles}, and no other fields. Fails with {@code FILE_TOO_LARGE} if a file exceeds {@code uploadBytes}, or all
   * together exceed {@code uploadFormBytes}. If the request fails or is cut off, nothing is stored; {@code /api/v1/uploads} can resume instead. A
   * file stays until somebody deletes it, except for a {@code draft}.
   * <p>The form has to arrive within an hour. The SDKs send one form, except that {@code uploadFile} of the TypeScript SDK uses a resumable upload
   * above 16 MiB, or above 1 MiB with {@code onProgress}. With its {@code resumeKey}, another process can continue that upload.
   * <p>Model agents and search read the text of these formats, which the gateway recognizes by content and not by name:
   * <ul>
   * <li>The text of a PDF has its pages, comments and the values of form fields. There is no OCR.
   * <li>The text of a Word file has headings, list numbers, tables, links, text boxes, footnotes, comments, headers and footers. Tracked changes appear as <code>{++new++}</code> and <code>{--old--}</code>. Images, charts and the layout of equations are missing.
   * <li>The text of an Excel file has all sheets, with cell addresses, stored values, formulas, comments, and dates in ISO 8601. Charts, shapes and currency symbols are missing. A formula that was filled across cells may appear only in the first.
   * <li>A text file should be in UTF-8, or in UTF-16 with a byte order mark. The gateway guesses any other encoding, often wrongly for short texts and tables. The model and a notice in the turn name the encoding that was assumed.
   * </ul>
   * <p>{@code POST /api/v1/files}. Requires {@code file:write}.
   */
  public Upload create(List<FileUpload> body, FilesCreateParams params, CallOption... options) {
    return caller.fetch(Upload.class, new Call("POST", "/api/v1/files", Call.Mode.KEYED, options, 201).query("keep", params.keep()).query("draft", params.draft()).files(body));
  }

  /**
   * Uploads files, for example to send them with prompts ({@code fileId}). The body is a form ({@code multipart/form-data}) with one or more
   * files, at most {@code uploadedFiles}, and no other fields. Fails with {@code FILE_TOO_LARGE} if a file exceeds {@code uploadBytes}, or all
   * together exceed {@code uploadFormBytes}. If the request fails or is cut off, nothing is stored; {@code /api/v1/uploads} can resume instead. A
   * file stays until somebody deletes it, except for a {@code draft}.
   * <p>The form has to arrive within an hour. The SDKs send one form, except that {@code uploadFile} of the TypeScript SDK uses a resumable upload
   * above 16 MiB, or above 1 MiB with {@code onProgress}. With its {@code resumeKey}, another process can continue that upload.
   * <p>Model agents and search read the text of these formats, which the gateway recognizes by content and not by name:
   * <ul>
   * <li>The text of a PDF has its pages, comments and the values of form fields. There is no OCR.
   * <li>The text of a Word file has headings, list numbers, tables, links, text boxes, footnotes, comments, headers and footers. Tracked changes appear as <code>{++new++}</code> and <code>{--old--}</code>. Images, charts and the layout of equations are missing.
   * <li>The text of an Excel file has all sheets, with cell addresses, stored values, formulas, comments, and dates in ISO 8601. Charts, shapes and currency symbols are missing. A formula that was filled across cells may appear only in the first.
   * <li>A text file should be in UTF-8, or in UTF-16 with a byte order mark. The gateway guesses any other encoding, often wrongly for short texts and tables. The model and a notice in the turn name the encoding that was assumed.
   * </ul>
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
    caller.perform(new Call("DELETE", "/api/v1/files/{fileId}", Call.Mode.KEYED, options, 204).path("fileId", fileId).query("permanent", params.permanent()));
  }

  /**
   * Deletes an uploaded file. It can be restored for {@code deletedFileTime}, and counts against the quota until then. Deleting a file of
   * another user requires {@code file:manage}. Sessions keep their own copies of the files that were sent with their prompts, also in queued
   * turns.
   * <p><code>DELETE /api/v1/files/{fileId}</code>. Requires {@code file:write}.
   */
  public void delete(String fileId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/files/{fileId}", Call.Mode.KEYED, options, 204).path("fileId", fileId));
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
   * <p>The {@code ETag} is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
   * are moved into a new bucket; if that move fails, it continues at the next start or a day later.
   * <p>While the bucket is unreachable, uploads, downloads and prompts with a {@code fileId} fail with {@code OBJECTS_UNAVAILABLE}, and the log has the
   * cause. Sessions continue, and resumable uploads keep their bytes. {@code /ready} reports {@code object store} as failed, but does not fail itself.
   * <p><code>GET /api/v1/files/{fileId}/content</code>. Requires {@code file:read}.
   */
  public InputStream content(String fileId, FilesContentParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/files/{fileId}/content", Call.Mode.PLAIN, options, 200, 206).path("fileId", fileId).header("range", params.range()).header("if-range", params.ifRange()));
  }

  /**
   * Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
   * <p>The {@code ETag} is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
   * are moved into a new bucket; if that move fails, it continues at the next start or a day later.
   * <p>While the bucket is unreachable, uploads, downloads and prompts with a {@code fileId} fail with {@code OBJECTS_UNAVAILABLE}, and the log has the
   * cause. Sessions continue, and resumable uploads keep their bytes. {@code /ready} reports {@code object store} as failed, but does not fail itself.
   * <p><code>GET /api/v1/files/{fileId}/content</code>. Requires {@code file:read}.
   */
  public InputStream content(String fileId, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/files/{fileId}/content", Call.Mode.PLAIN, options, 200, 206).path("fileId", fileId));
  }

  /**
   * Creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
   * deleted, and when the caller may no longer read the file.
   * <p>The link also fails if the signer's API key loses {@code file:read}, and while the tenant is suspended. The journal records each link.
   * <p><code>POST /api/v1/files/{fileId}/sign</code>. Requires {@code file:read}.
   */
  public FileLink sign(String fileId, NewFileLink body, CallOption... options) {
    return caller.fetch(FileLink.class, new Call("POST", "/api/v1/files/{fileId}/sign", Call.Mode.PLAIN, options, 200).path("fileId", fileId).json(body));
  }
}
