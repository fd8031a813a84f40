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

/**
 * Effects that a rewind would have on the workspace as it is now.
 *
 * The ignore rules from before the turn decide which folders are ignored. Such a folder gets its deleted files back, within `ignoredFiles`
 * and `ignoredBytes`, and keeps its new ones.
 *
 * If a rewound turn has created a nested repository, its `.git`
 * stays. Private files and folders get their permissions back, and files in read-only folders are restored like any others. A large file
 * that was only moved is moved back. If the gateway is killed during a rewind, the next rewind completes it.
 */
model RewindPreview {
  /** Files that it would delete. `.git` is the repository that a rewound turn has created. */
  deleted: AffectedFiles;

  /** Files that would get their earlier content or mode, or be created again. */
  restored: AffectedFiles;

  /**
   * Files that would stay as they are, because their earlier state is unknown or not stored.
   *
   * These are:
   * - Files that had no version, because they were placed between turns, moved out of an ignored folder, unreadable, or beyond
   *   `workspaceFiles`.
   * - Files that a turn has written in a folder which it no longer ignores.
   * - Files of an ignored folder that were changed, or that were deleted and are too large. A path that ends with a slash is a
   *   folder with too many files, which was deleted wholly or in part.
   * - Files that were written between turns, and that only a rewound turn has made git ignore.
   * - Files that only the last turn has changed, if a crash of the gateway has ended that turn.
   * - Files above 100 MiB that were changed or deleted. Other files of that size then stay too, because one of them may be an archive of
   *   it.
   * - For turns whose `file_changed` events have no `earlier`: files that were ignored before the turn or are older than it, and all files
   *   if versions were skipped.
   */
  left: AffectedFiles;

  /** Commits that would no longer be checked out, newest first, at most `rewindPreviewCommits`. */
  commits: CommitSummary[];

  /**
   * Commits of `commits` that were pushed or delivered. They stay where they went.
   *
   * The push of an agent is known only after the repository's mirror has fetched it.
   */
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
