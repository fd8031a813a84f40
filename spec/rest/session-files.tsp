using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Session files", #{ description: "Files of a session's workspace and their stored versions." })
namespace Diminuendo;

/** A page of the files and folders in a workspace folder, sorted by path. */
model FilePage is Page<FileEntry>;

/** A page of the stored versions of a file, oldest first. */
model FileIterationPage is Page<FileIteration>;

/** The bytes of a workspace file. */
model WorkspaceFileBytes {
  @statusCode _: 200;

  /** Version of the content, for `If-Match`. Up to `fileBytes`, it is the SHA-256 hash of the content in quotes. */
  @header etag: string;

  /** Always `attachment`, with the name of the file. */
  @header("Content-Disposition") contentDisposition: string;

  /** Size in bytes. */
  @header("Content-Length") contentLength: string;

  ...Stream<"application/octet-stream">;
}

/** A workspace file after it was saved. */
model SavedFile {
  /** Path of the file that was written. It differs from the requested path if that leads through a symlink. */
  path: WorkspacePath;

  /** Size in bytes. */
  size: Count;

  hash: ContentHash;
}

/** Part of a path. A path matches if it contains these characters in this order, in upper or lower case. */
@maxLength(256)
scalar PathQuery extends string;

/** Results of a search by path. */
model PathMatches {
  /** Up to `pathMatches` relative paths, the best match first. Paths of folders end with `/`. */
  paths: string[];

  /** True if there are more than `searchedPaths` files and folders, so that some were not searched. */
  incomplete?: boolean;
}

@route("/api/v1/sessions/{sessionId}/files")
@tag("Session files")
interface SessionFiles {
  /** Lists the files and folders in a folder of a session's workspace. */
  @summary("Lists a workspace folder")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE)
  list(
    @path sessionId: SessionId,
    ...PageRequest,

    /** Path of the folder, relative to the workspace. Empty for the workspace itself. */
    @query path?: WorkspacePath = "",

    /** Number of folder levels to list. 1 lists only the direct entries of the folder. */
    @query
    @minValue(1)
    @maxValue(10)
    depth?: safeint = 1,
  ): FilePage | Problem;

  /**
   * Finds files and folders of a session's workspace by their paths. Omits folders that `.gitignore` names, and those of tools, such as
   * `node_modules`. In a large workspace, the result may be some seconds old.
   */
  @summary("Finds workspace files")
  @get
  @route("/matches")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE)
  find(
    @path sessionId: SessionId,

    /** Text to search for. If it is empty, the top entries come first. */
    @query query?: PathQuery = "",
  ): PathMatches | Problem;

  /** Returns the current content of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`. */
  @summary("Returns a workspace file")
  @get
  @route("/content")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.FILE_TOO_LARGE
  )
  content(
    @path sessionId: SessionId,

    /** Path of the file, relative to the workspace. */
    @query @minLength(1) path: WorkspacePath,
  ): FileContents | Problem;

  /**
   * Downloads the current content of a workspace file of any size. Browsers save it, and never run anything in it. Fails with
   * `FILE_TOO_LARGE` for a sparse file with more than 1 GiB of holes.
   */
  @summary("Downloads a workspace file")
  @get
  @route("/raw")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.FILE_TOO_LARGE
  )
  download(
    @path sessionId: SessionId,

    /** Path of the file, relative to the workspace. */
    @query @minLength(1) path: WorkspacePath,
  ): WorkspaceFileBytes | NotModified | Problem;

  /**
   * Creates or replaces a workspace file, also while a turn runs. Replacing requires `If-Match`, and fails with `PRECONDITION_FAILED`
   * without it. The file keeps its permissions, and missing folders are created. Both the earlier and the new content get a version, and
   * `file_saved` reports it. The agent is not informed.
   *
   * Fails with `FILE_TOO_LARGE` above `iterationBytes`, with `CONFLICT` if no file can be written at the path, with `FORBIDDEN` below
   * `.git` and in the personal session of another user, and with `INVALID_STATE` if the session's repository is not cloned soon, or while a
   * slow change runs, such as a commit.
   *
   * `If-Match: *` replaces any content. Files in ignored folders get versions too. The gateway follows a symlink within the workspace.
   */
  @summary("Saves a workspace file")
  @put
  @route("/raw")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.FILE_TOO_LARGE,
    ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE,
    ErrorCode.UNSUPPORTED_MEDIA_TYPE
  )
  save(
    @path sessionId: SessionId,

    /** Path of the file, relative to the workspace. */
    @query @minLength(1) path: WorkspacePath,

    ...VersionedRequest,
    @header contentType: "application/octet-stream",
    @body body: bytes,
  ): Versioned<SavedFile> | Problem;

  /** Lists the stored versions of a workspace file. Files whose changes no event has reported have none. */
  @summary("Lists the versions of a file")
  @get
  @route("/history")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE)
  history(
    @path sessionId: SessionId,
    ...PageRequest,

    /** Path of the file, relative to the workspace. */
    @query @minLength(1) path: WorkspacePath,
  ): FileIterationPage | Problem;

  /** Returns a stored version of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`. */
  @summary("Returns a version of a file")
  @get
  @route("/at/{iteration}")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.ITERATION_NOT_FOUND,
    ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.FILE_TOO_LARGE
  )
  at(
    @path sessionId: SessionId,

    /** Iteration number of the version. */
    @path iteration: Iteration,

    /** Path of the file, relative to the workspace. */
    @query @minLength(1) path: WorkspacePath,
  ): FileContents | Problem;

  /**
   * Downloads a stored file by its hash. Images and other large media from the agent are stored, and so are the versions of
   * workspace files. The content for a hash never changes.
   */
  @get
  @route("/kept/{hash}")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND)
  kept(@path sessionId: SessionId, @path hash: ContentHash): Stream<"application/octet-stream"> | Problem;
}

@requirements("rest")
enum PathSearchRules {
  /** A search by path returns files and folders of the workspace that match the query, and no others. It may omit ignored folders. */
  `REST-PATHS-1`,
}

/** Location of a session's workspace. */
model SessionFolder {
  /**
   * Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
   * gateway in development mode, and while the workspace does not exist.
   */
  path: string | null;
}

@route("/api/v1/sessions/{sessionId}/folder")
@tag("Session files")
interface SessionFolders {
  /** Returns the path of the workspace. */
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  read(@path sessionId: SessionId): SessionFolder | Problem;
}
