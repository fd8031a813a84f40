using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Request body for discarding the changes of a file. */
model NewDiscard {
  /** Tree before the changes: `from` of a review. */
  from: GitObjectId;

  /** Tree with the changes: `to` of that review. */
  to: GitObjectId;

  /** Path of the file. */
  @minLength(1)
  path: WorkspacePath;

  /** Earlier path of a renamed file. Without `hunk`, the file returns there. */
  @minLength(1)
  oldPath?: WorkspacePath;

  /** The only hunk to discard, as the difference of the file has it. By default all of them, and a change of the file's mode. */
  hunk?: HunkRange;

  /** Whether `hunk` is from a difference that ignores whitespace. Changes that it has hidden then stay. Only allowed with `hunk`. */
  ignoreWhitespace?: boolean = false;
}

/** Result of discarding changes. */
model DiscardReceipt {
  discardId: DiscardId;
}

/** Request body for undoing a discard. */
model NewUndo {
  /** If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone. */
  overwrite?: boolean = false;
}

/**
 * Discards change the working files, and the index where a change was staged. Commits stay. The agent is informed with its next prompt.
 * Both endpoints fail with `INVALID_STATE` if the workspace is not a git repository, or if the work needs git in the workspace: for a
 * submodule, a file with a filter that the session cannot run, unresolved conflicts,
 * or a file in the way that no checkpoint has.
 */
@route("/api/v1/sessions/{sessionId}/discards")
@tag("Changes")
interface SessionDiscards {
  /**
   * Discards the changes of a file, or one hunk of them. Edits since the review stay. If they overlap the changes, or the changes are
   * already gone, it fails with `CONFLICT` and a detail for `/body/to`: review the file again.
   */
  @summary("Discards changes")
  @post
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.FILE_NOT_FOUND, ErrorCode.TURN_IN_PROGRESS, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT
  )
  create(@path sessionId: SessionId, ...SlowRequest, @body body: NewDiscard): {
    @body body: DiscardReceipt;
  } | InProgress | Problem;

  /**
   * Undoes a discard. Later edits stay. If they overlap the discarded changes, it fails with `CONFLICT` and a detail for `/body/overwrite`.
   * Undoing it a second time changes nothing.
   *
   * The repair of a landing returns with its commits if the session has not changed since, and otherwise as uncommitted changes.
   */
  @post
  @route("/{discardId}/undo")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT
  )
  undo(@path sessionId: SessionId, @path discardId: DiscardId, ...SlowRequest, @body body: NewUndo): {
    @body body: DiscardReceipt;
  } | InProgress | Problem;
}

/** Discarding changes. */
@requirements("rest")
enum DiscardRules {
  /** After the discard of a file, it no longer differs from the tree `from`. Undoing the discard brings its changes back. */
  `REST-DISCARD-1`,
}
