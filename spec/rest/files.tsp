using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Files", #{ description: "Uploaded files, which can be sent with prompts." })
namespace Diminuendo;

/** An uploaded file. It belongs to the tenant, and its content never changes. */
model UploadedFile {
  id: FileId;

  /** File name, without folders and control characters. */
  @minLength(1)
  @maxLength(255)
  name: string;

  /** Media type, for example `image/png`. Determined from the content, otherwise as declared by the client. */
  @minLength(1)
  @maxLength(127)
  mimeType: string;

  /** Size in bytes. */
  size: Count;

  hash: ContentHash;

  /** User who uploaded the file. */
  createdBy: UserId;

  /** Time of the upload. */
  createdAt: Instant;

  /** Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it. */
  expiresAt?: Instant;

  /** Time at which the file was deleted. Present only in the list of deleted files. */
  deletedAt?: Instant;
}

/** Result of an upload: the file and, if the request had several, the others in `items`. */
model Upload {
  ...UploadedFile;

  /** All files of the request, in order. */
  items: UploadedFile[];
}

/** A page of the tenant's uploaded files, newest first. */
model UploadedFilePage is Page<UploadedFile>;

/** Storage that counts against the quota of the tenant. All sizes are in bytes. */
model FileUsage {
  /** Maximum of `totalBytes`: the tenant's setting `files.quotaBytes`, 10 GiB by default, unless the operator allows less. */
  quotaBytes: Count;

  /** Size of everything that counts against the quota: files, imported sessions and room history. If absent, it equals `usedBytes`. */
  totalBytes?: Count;

  /** Size of all files, including deleted files and unfinished uploads. Archives of exports are not counted. */
  usedBytes: Count;

  /** Part of `usedBytes` for deleted files that can still be restored. */
  deletedBytes: Count;

  /** Part of `usedBytes` that is reserved for unfinished resumable uploads. */
  reservedBytes: Count;

  /** Part of `totalBytes` for imported sessions, each with its size at the import. */
  importedSessionBytes?: Count;

  /** Part of `totalBytes` for the history of rooms. It follows new events within seconds. */
  roomHistoryBytes?: Count;

  /** Number of counted files, without deleted ones. */
  files: Count;
}

/** Request body for signing a link. */
model NewFileLink {
  /** Time for which the link is valid, in seconds. */
  @minValue(60)
  @maxValue(3600)
  expiresInSeconds?: safeint = 300;
}

/** A link by which anybody can download a file without a token. */
model FileLink {
  /** URL of the content. Treat it as a secret. */
  @secret url: string;

  /** Last segment of the URL, for clients that reach the gateway at another address. */
  @secret token: string;

  /** Time at which the link stops working. */
  expiresAt: Instant;
}

/** Headers that request a part of a file. */
model RangeRequest {
  /**
   * Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
   * `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
   */
  @header("Range") range?: string;

  /** Ignore `Range` unless the file has this `ETag`. */
  @header("If-Range") ifRange?: string;
}

/** The content of a file. Its media type is the file's. */
model FileBytes {
  @statusCode _: 200;

  /** Version of the content. */
  @header etag: string;

  /** `inline` for images and plain text, otherwise `attachment`; with the name of the file. */
  @header("Content-Disposition") contentDisposition: string;

  @header("Accept-Ranges") acceptRanges: string;

  /** Size in bytes. */
  @header("Content-Length") contentLength: string;

  @header contentType: "*/*";

  @body body: bytes;
}

/** A part of the content of a file. */
model PartOfFileBytes {
  @statusCode _: 206;

  /** Version of the content. */
  @header etag: string;

  /** `inline` for images and plain text, otherwise `attachment`; with the name of the file. */
  @header("Content-Disposition") contentDisposition: string;

  @header("Accept-Ranges") acceptRanges: string;

  /** Position of the part, for example `bytes 0-99/1000`. */
  @header("Content-Range") contentRange: string;

  /** Size of the part in bytes. */
  @header("Content-Length") contentLength: string;

  @header contentType: "*/*";

  @body body: bytes;
}

@route("/api/v1/files")
@tag("Files")
interface Files {
  /** Lists the tenant's uploaded files, newest first. */
  @summary("Lists uploaded files")
  @get
  @permission(Permission.fileRead)
  list(
    ...PageRequest,

    /** List the deleted files that the caller can restore instead. */
    @query deleted?: boolean = false,
  ): UploadedFilePage | Problem;

  /**
   * Returns the tenant's quota for files, and how much of it is used.
   *
   * Each file counts with its full size, although files with equal content share one object within a tenant. Tenants never share objects.
   * To free space, delete files permanently, discard unfinished uploads, delete imported sessions or rooms, or lower a room's
   * `history.limit`. Inboxes do not count. The history of rooms is measured up to 30 seconds late, and can exceed the quota meanwhile.
   *
   * At its start and once a day, the gateway removes expired files and uploads, and content that no file has had for a day.
   */
  @summary("Returns the quota for files")
  @get
  @route("/usage")
  @permission(Permission.fileRead)
  usage(): FileUsage | Problem;

  /**
   * Uploads files, for example to send them with prompts (`fileId`). The body is a form (`multipart/form-data`) with one or more
   * files, at most `uploadedFiles`, and no other fields. Fails with `FILE_TOO_LARGE` if a file exceeds `uploadBytes`, or all
   * together exceed `uploadFormBytes`. If the request fails or is cut off, nothing is stored; `/api/v1/uploads` can resume instead. A
   * file stays until somebody deletes it, except for a `draft`.
   *
   * The form has to arrive within an hour. The SDKs send one form, except that `uploadFile` of the TypeScript SDK uses a resumable upload
   * above 16 MiB, or above 1 MiB with `onProgress`. With its `resumeKey`, another process can continue that upload.
   *
   * Model agents and search read the text of these formats, which the gateway recognizes by content and not by name:
   *
   * - The text of a PDF has its pages, comments and the values of form fields. There is no OCR.
   * - The text of a Word file has headings, list numbers, tables, links, text boxes, footnotes, comments, headers and footers. Tracked
   *   changes appear as `{++new++}` and `{--old--}`. Images, charts and the layout of equations are missing.
   * - The text of an Excel file has all sheets, with cell addresses, stored values, formulas, comments, and dates in ISO 8601. Charts,
   *   shapes and currency symbols are missing. A formula that was filled across cells may appear only in the first.
   * - A text file should be in UTF-8, or in UTF-16 with a byte order mark. The gateway guesses any other encoding, often wrongly for short
   *   texts and tables. The model and a notice in the turn name the encoding that was assumed.
   */
  @summary("Uploads files")
  @post
  @permission(Permission.fileWrite)
  @raises(ErrorCode.FILE_TOO_LARGE, ErrorCode.QUOTA_EXCEEDED, ErrorCode.OBJECTS_UNAVAILABLE, ErrorCode.CONFLICT)
  create(
    ...IdempotentRequest,

    /** Keep the files visible to others, even if their first use is in a private session. */
    @query keep?: boolean = false,

    /**
     * Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
     * `unusedUploadTime`. Excludes `keep`.
     */
    @query draft?: boolean = false,

    @header contentType: "multipart/form-data",

    @multipartBody body: {
      /** The files. The name of the field does not matter. */
      file: HttpPart<File>[];
    },
  ): Created<Upload> | Problem;

  /** Returns the name, type and size of an uploaded file. */
  @summary("Returns an uploaded file's metadata")
  @get
  @route("/{fileId}")
  @permission(Permission.fileRead)
  @raises(ErrorCode.FILE_NOT_FOUND)
  read(@path fileId: FileId): Versioned<UploadedFile> | NotModified | Problem;

  /**
   * Deletes an uploaded file. It can be restored for `deletedFileTime`, and counts against the quota until then. Deleting a file of
   * another user requires `file:manage`. Sessions keep their own copies of the files that were sent with their prompts, also in queued
   * turns.
   */
  @delete
  @route("/{fileId}")
  @permission(Permission.fileWrite)
  @raises(ErrorCode.FILE_NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(
    @path fileId: FileId,
    ...IdempotentRequest,
    ...VersionedRequest,

    /** Remove the file at once and free its quota, also if it is deleted already. It cannot be restored. */
    @query permanent?: boolean = false,
  ): Deleted | Problem;

  /**
   * Restores a deleted file. It then stays until somebody deletes it again. Restoring a file of another user requires `file:manage`. A
   * file that is not deleted stays unchanged.
   */
  @post
  @route("/{fileId}/restore")
  @permission(Permission.fileWrite)
  @raises(ErrorCode.FILE_NOT_FOUND, ErrorCode.CONFLICT)
  restore(@path fileId: FileId, ...IdempotentRequest): Versioned<UploadedFile> | Problem;

  /**
   * Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
   *
   * The `ETag` is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
   * are moved into a new bucket; if that move fails, it continues at the next start or a day later.
   *
   * While the bucket is unreachable, uploads, downloads and prompts with a `fileId` fail with `OBJECTS_UNAVAILABLE`, and the log has the
   * cause. Sessions continue, and resumable uploads keep their bytes. `/ready` reports `object store` as failed, but does not fail itself.
   */
  @get
  @route("/{fileId}/content")
  @permission(Permission.fileRead)
  @raises(ErrorCode.FILE_NOT_FOUND, ErrorCode.RANGE_NOT_SATISFIABLE, ErrorCode.OBJECTS_UNAVAILABLE)
  content(@path fileId: FileId, ...RangeRequest): FileBytes | PartOfFileBytes | NotModified | Problem;

  /**
   * Creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
   * deleted, and when the caller may no longer read the file.
   *
   * The link also fails if the signer's API key loses `file:read`, and while the tenant is suspended. The journal records each link.
   */
  @summary("Creates a signed link")
  @post
  @route("/{fileId}/sign")
  @permission(Permission.fileRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.FILE_NOT_FOUND)
  sign(@path fileId: FileId, @body body: NewFileLink): FileLink | Problem;
}

@route("/api/v1/links")
@tag("Files")
@useAuth(NoAuth)
interface FileLinks {
  /**
   * Downloads a file by a signed link. Fails with `FORBIDDEN` if the link is invalid or has expired, or if its signer may no longer read
   * the file.
   */
  @get
  @route("/{token}")
  @raises(ErrorCode.FORBIDDEN, ErrorCode.FILE_NOT_FOUND, ErrorCode.RANGE_NOT_SATISFIABLE, ErrorCode.OBJECTS_UNAVAILABLE)
  @ignoresUnknown("query")
  content(
    /** Signed part of the link. */
    @secret @path token: string,

    ...RangeRequest,
  ): FileBytes | PartOfFileBytes | NotModified | Problem;
}
