// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#uploads}. */
public final class UploadsService {
  private final Caller caller;

  UploadsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the caller's unfinished uploads, newest first.
   * <p>{@code GET /api/v1/uploads}. Requires {@code file:write}.
   */
  public ResumableUploadPage list(UploadsListParams params, CallOption... options) {
    return caller.fetch(ResumableUploadPage.class, new Call("GET", "/api/v1/uploads", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("all", params.all()));
  }

  /**
   * Lists the caller's unfinished uploads, newest first.
   * <p>{@code GET /api/v1/uploads}. Requires {@code file:write}.
   */
  public ResumableUploadPage list(CallOption... options) {
    return caller.fetch(ResumableUploadPage.class, new Call("GET", "/api/v1/uploads", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/uploads}, and loads the pages on demand. */
  public Items<ResumableUpload> listAll(UploadsListParams params, CallOption... options) {
    return new Items<>(caller, ResumableUpload.class, () -> new Call("GET", "/api/v1/uploads", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("all", params.all()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/uploads}, and loads the pages on demand. */
  public Items<ResumableUpload> listAll(CallOption... options) {
    return new Items<>(caller, ResumableUpload.class, () -> new Call("GET", "/api/v1/uploads", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Begins a resumable upload by the tus protocol, and reserves its size in the tenant's quota. Only the caller can continue
   * it. It is discarded {@code resumableUploadTime} after its last data. An empty file exists at once. The path may end with a slash.
   * <p>{@code POST /api/v1/uploads}. Requires {@code file:write}.
   */
  public ResumableUpload create(UploadsCreateParams params, CallOption... options) {
    return caller.fetch(ResumableUpload.class, new Call("POST", "/api/v1/uploads", Call.Mode.KEYED, options, 201).header("tus-resumable", params.tusResumable()).header("upload-length", params.uploadLength()).header("upload-metadata", params.uploadMetadata()));
  }

  /**
   * Returns the progress of an upload, and its {@code Upload-Metadata} if it has any. Clients of the tus protocol send {@code HEAD}.
   * <p>The gateway implements tus 1.0.0 with the extensions {@code creation}, {@code expiration} and {@code termination}. If all bytes have arrived but the file
   * is not stored yet, the offset is one byte before the end.
   * <p><code>GET /api/v1/uploads/{uploadId}</code>. Requires {@code file:write}.
   */
  public ResumableUpload read(String uploadId, UploadsReadParams params, CallOption... options) {
    return caller.fetch(ResumableUpload.class, new Call("GET", "/api/v1/uploads/{uploadId}", Call.Mode.PLAIN, options, 200).path("uploadId", uploadId).header("tus-resumable", params.tusResumable()));
  }

  /**
   * Returns the progress of an upload, and its {@code Upload-Metadata} if it has any. Clients of the tus protocol send {@code HEAD}.
   * <p>The gateway implements tus 1.0.0 with the extensions {@code creation}, {@code expiration} and {@code termination}. If all bytes have arrived but the file
   * is not stored yet, the offset is one byte before the end.
   * <p><code>GET /api/v1/uploads/{uploadId}</code>. Requires {@code file:write}.
   */
  public ResumableUpload read(String uploadId, CallOption... options) {
    return caller.fetch(ResumableUpload.class, new Call("GET", "/api/v1/uploads/{uploadId}", Call.Mode.PLAIN, options, 200).path("uploadId", uploadId));
  }

  /**
   * Appends bytes to an upload. With the last byte the file exists, under the ID of the upload. The bytes of a request that is cut off
   * are kept: read the offset, and continue there. A new request ends an earlier one that is still being received.
   * <p><code>PATCH /api/v1/uploads/{uploadId}</code>. Requires {@code file:write}.
   */
  public void append(String uploadId, byte[] body, UploadsAppendParams params, CallOption... options) {
    caller.perform(new Call("PATCH", "/api/v1/uploads/{uploadId}", Call.Mode.PLAIN, options, 204).path("uploadId", uploadId).header("tus-resumable", params.tusResumable()).header("upload-offset", params.uploadOffset()).bytes("application/offset+octet-stream", body));
  }

  /**
   * Discards an upload, and frees its quota. With {@code file:manage}, also that of another user. The file of a finished upload stays.
   * <p><code>DELETE /api/v1/uploads/{uploadId}</code>. Requires {@code file:write}.
   */
  public void delete(String uploadId, UploadsDeleteParams params, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/uploads/{uploadId}", Call.Mode.KEYED, options, 204).path("uploadId", uploadId).header("tus-resumable", params.tusResumable()));
  }

  /**
   * Discards an upload, and frees its quota. With {@code file:manage}, also that of another user. The file of a finished upload stays.
   * <p><code>DELETE /api/v1/uploads/{uploadId}</code>. Requires {@code file:write}.
   */
  public void delete(String uploadId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/uploads/{uploadId}", Call.Mode.KEYED, options, 204).path("uploadId", uploadId));
  }
}
