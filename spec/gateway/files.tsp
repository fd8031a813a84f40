namespace Diminuendo;

/**
 * Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
 * path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
 */
@maxLength(4096)
scalar WorkspacePath extends string;

/** Version number of a file. Starts at 1, and increases by 1 whenever a turn or a user has changed the file. */
@minValue(1)
scalar Iteration extends safeint;

/** An entry of a folder. */
model FileEntry {
  path: WorkspacePath;

  /** Type of the entry. Symlinks are not followed. */
  type: "file" | "directory" | "link";

  /** Size in bytes; 0 for a directory. */
  size: Count;

  /** Time of the last modification. */
  modifiedAt: Instant;

  /** Newest stored version of the file. Absent if none is stored. */
  iteration?: Iteration;
}

/** A stored version of a file. */
model FileIteration {
  iteration: Iteration;

  /** Time at which the version was stored, in Unix milliseconds. */
  timestamp: UnixMillis;

  /** Size in bytes. */
  size: Count;

  hash: ContentHash;
}

/** Content of a file. */
model FileContents {
  path: WorkspacePath;

  /** Content of the file, encoded as given by `encoding`. */
  content: string;

  /**
   * `utf8` for text, `base64` for everything else and for large text that JSON escapes would make longer than base64.
   */
  encoding: "utf8" | "base64";

  /** Size in bytes. */
  size: Count;

  hash: ContentHash;

  /** The version, if this is a stored one. */
  iteration?: Iteration;
}
