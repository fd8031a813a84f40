using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Session files", #{ description: "Files of a session's workspace and their stored versions.", `x-position`: 20 })
namespace Diminuendo;

/** A page of the files and folders in a workspace folder, sorted by path. */
model FilePage is Page<FileEntry>;

/** A page of the stored versions of a file, oldest first. */
model FileIterationPage is Page<FileIteration>;

@route("/api/v1/sessions/{sessionId}/files")
@tag("Session files")
interface SessionFiles {
  /** Lists the files and folders in a folder of a session's workspace. */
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

  /** Returns the current content of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`. */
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

  /** Lists the stored versions of a workspace file. Files whose changes are not reported by `file_changed` have none. */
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
