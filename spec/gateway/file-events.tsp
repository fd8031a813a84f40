using Protocol;

namespace Diminuendo;

/**
 * Reason why versions of files were not stored.
 * - `files`: the workspace has more than `workspaceFiles` files, or more than twice as many folders.
 * - `bytes`: the turn changed more than `turnVersionBytes`.
 * - `unreadable`: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
 * - `storage`: the versions could not be written, for example because the disk is full.
 * - `stopped`: the turn was stopped or the gateway shut down before all files were checked.
 */
union SkippedReason {
  string,
  files: "files",
  bytes: "bytes",
  unreadable: "unreadable",
  storage: "storage",
  stopped: "stopped",
}

/**
 * Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
 * - `file`: a regular file that is not executable.
 * - `executable`: a regular file that its owner may run.
 * - `link`: a symbolic link. The content of the version is its target, which is never followed.
 */
union FileMode {
  "file",
  "executable",
  "link",
}

/**
 * Version of a file that no separate event has reported, because the file was placed in the workspace outside of a turn. Its number is
 * one less than `iteration`, or `iteration` if the file was deleted.
 */
model FileBaseline {
  /** Size in bytes. */
  size: Count;

  /** SHA-256 hash of the content. */
  hash: ContentHash;

  mode?: FileMode;
}

/** A user restored a file to an earlier version, by itself or with the whole session. See `session_rewound`. */
@event
@durable
@chapter("Files")
model FileRestored {
  ...SessionEvent<"file_restored">;
  path: WorkspacePath;

  /** Number of the new version, which has the content of the earlier one. For a deleted file, its last version. */
  iteration: Iteration;

  /** Size in bytes; 0 for a deleted file. */
  size: Count;

  /** SHA-256 hash of this version. For a deleted file, that of its last version. */
  hash: ContentHash;

  /** Type of this version. Absent for a deleted file. */
  mode?: FileMode;

  /** Kind of change. A file is deleted if it did not exist at that time. */
  change: "created" | "modified" | "deleted";

  /** Version before this change. Present if no event has reported it. */
  baseline?: FileBaseline;

  /** User who restored the file. */
  userId: UserId;
}

/** A user saved a file of the workspace. The event belongs to no turn, but can occur during one. */
@event
@durable
@chapter("Files")
model FileSaved {
  ...SessionEvent<"file_saved">;
  path: WorkspacePath;

  /** Number of the new version. */
  iteration: Iteration;

  /** Size in bytes. */
  size: Count;

  /** SHA-256 hash of this version. */
  hash: ContentHash;

  /** Type of this version. */
  mode?: FileMode;

  /** Kind of change. */
  change: "created" | "modified";

  /** Version before this change. Present if no event has reported it. */
  baseline?: FileBaseline;

  /** User who saved the file. */
  userId: UserId;
}

/** The turn changed files whose versions could not be stored. The next turn stores them if it can. */
@event
@durable
@chapter("Files")
model FilesSkipped {
  ...TurnEvent<"files_skipped">;

  /** Number of files, as far as they were counted. */
  @minValue(1)
  count: safeint;

  reason: SkippedReason;
}
