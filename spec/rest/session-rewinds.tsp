using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Files that a rewind affects in one way. */
model AffectedFiles {
  /** Number of the files. */
  count: Count;

  /** Their paths in alphabetical order, at most `rewindPreviewPaths`. */
  paths: WorkspacePath[];
}

/** Effects that a rewind would have on the workspace as it is now. */
model RewindPreview {
  /** Files that it would delete. `.git` is the repository that a rewound turn has created. */
  deleted: AffectedFiles;

  /** Files that would get their earlier content or mode, or be created again. */
  restored: AffectedFiles;

  /** Files that would stay as they are, because their earlier state is unknown or not stored. */
  left: AffectedFiles;

  /** Commits that would no longer be checked out, newest first, at most `rewindPreviewCommits`. */
  commits: CommitSummary[];

  /** Commits of `commits` that were pushed or delivered. They stay where they went. */
  deliveredCommits: GitObjectId[];

  /** Branch that would be checked out. Present if it is another one than now. */
  branch?: string;

  /** Number of turns before the given one that would be rewound too. Absent if there are none. See `turn_started`. */
  earlierTerminalTurns?: Count;
}

@route("/api/v1/sessions/{sessionId}/rewind")
@tag("Sessions")
interface SessionRewinds {
  /** Returns what a rewind would delete and restore. Changes no file. Fails like the rewind itself. */
  @summary("Previews a rewind")
  @get
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.TURN_IN_PROGRESS, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  preview(
    @path sessionId: SessionId,

    /** First turn to rewind. */
    @query turnId: TurnId,
  ): RewindPreview | Problem;
}
