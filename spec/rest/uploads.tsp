using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** A resumable upload. */
model ResumableUpload {
  /** ID of the upload, and of the file that it becomes. */
  id: FileId;

  /** Name of the file. */
  @minLength(1)
  @maxLength(255)
  name: string;

  /** Size of the file in bytes. */
  size: Count;

  /** Number of bytes that the gateway has. Equals `size` only when the file exists. */
  offset: Count;

  /** The `fingerprint` of `Upload-Metadata`, by which a client recognizes its upload after a restart. */
  @maxLength(255)
  fingerprint?: string;

  /** User who began the upload. */
  createdBy: UserId;

  /** Time at which the upload began. */
  createdAt: Instant;

  /** Time at which the upload is discarded unless more data arrives. A finished file stays. */
  expiresAt: Instant;
}

/** A page of unfinished uploads, newest first. */
model ResumableUploadPage is Page<ResumableUpload>;

/** Header of the tus protocol. */
model TusRequest {
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  @header("Tus-Resumable") tusResumable?: string;
}

/** Headers that describe the progress of an upload. */
model UploadProgress {
  /** Number of bytes that the gateway has. */
  @header("Upload-Offset") uploadOffset: string;

  /** Time at which the upload is discarded unless more data arrives, as an HTTP date. */
  @header("Upload-Expires") uploadExpires: string;
}

/** The bytes were stored. */
model UploadAppended {
  @statusCode _: 204;
  ...UploadProgress;
}

@route("/api/v1/uploads")
@tag("Files")
interface Uploads {
  /** Lists the caller's unfinished uploads, newest first. */
  @summary("Lists unfinished uploads")
  @get
  @permission(Permission.fileWrite)
  list(
    ...PageRequest,

    /** List those of all users, which requires `file:manage`. */
    @query all?: boolean = false,
  ): ResumableUploadPage | Problem;

  /**
   * Begins a resumable upload by the tus protocol, and reserves its size in the tenant's quota. Only the caller can continue
   * it. It is discarded `resumableUploadTime` after its last data. An empty file exists at once. The path may end with a slash.
   */
  @summary("Begins a resumable upload")
  @post
  @permission(Permission.fileWrite)
  @raises(ErrorCode.FILE_TOO_LARGE, ErrorCode.QUOTA_EXCEEDED, ErrorCode.OBJECTS_UNAVAILABLE, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFLICT)
  create(
    ...IdempotentRequest,
    ...TusRequest,

    /** Size of the file in bytes. Fails with `FILE_TOO_LARGE` above `uploadBytes`, or `importUploadBytes` for an import. */
    @header("Upload-Length") uploadLength: Count,

    /**
     * Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are `filename` (or `name`),
     * `filetype` (or `type`), `fingerprint`, `keep` and `purpose`; others are ignored. With `keep` set to `true`, a private session does
     * not hide the file. With `purpose` set to `import`, only the caller can read it, and it is removed after `unusedUploadTime`. With
     * `draft`, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time.
     */
    @header("Upload-Metadata") uploadMetadata?: string,
  ): {
    @statusCode _: 201;

    /** Path of the upload. */
    @header location: string;

    ...UploadProgress;
    @body body: ResumableUpload;
  } | Problem;

  /**
   * Returns the progress of an upload, and its `Upload-Metadata` if it has any. Clients of the tus protocol send `HEAD`.
   *
   * The gateway implements tus 1.0.0 with the extensions `creation`, `expiration` and `termination`. If all bytes have arrived but the file
   * is not stored yet, the offset is one byte before the end.
   */
  @summary("Returns the progress of an upload")
  @get
  @route("/{uploadId}")
  @permission(Permission.fileWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.PRECONDITION_FAILED)
  read(@path uploadId: FileId, ...TusRequest): {
    ...UploadProgress;

    /** Size of the file in bytes. */
    @header("Upload-Length") uploadLength: string;

    @body body: ResumableUpload;
  } | Problem;

  /**
   * Appends bytes to an upload. With the last byte the file exists, under the ID of the upload. The bytes of a request that is cut off
   * are kept: read the offset, and continue there. A new request ends an earlier one that is still being received.
   */
  @patch(#{ implicitOptionality: false })
  @route("/{uploadId}")
  @permission(Permission.fileWrite)
  @raises(
    ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.FILE_TOO_LARGE, ErrorCode.UNSUPPORTED_MEDIA_TYPE, ErrorCode.OBJECTS_UNAVAILABLE,
    ErrorCode.PRECONDITION_FAILED
  )
  append(
    @path uploadId: FileId,
    ...TusRequest,

    /** Position of the first byte of the body. Fails with `CONFLICT` unless it is the offset of the upload. */
    @header("Upload-Offset") uploadOffset: Count,

    @header contentType: "application/offset+octet-stream",
    @body body: bytes,
  ): UploadAppended | Problem;

  /** Discards an upload, and frees its quota. With `file:manage`, also that of another user. The file of a finished upload stays. */
  @delete
  @route("/{uploadId}")
  @permission(Permission.fileWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.PRECONDITION_FAILED)
  delete(@path uploadId: FileId, ...TusRequest, ...IdempotentRequest): Deleted | Problem;
}
