using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Changes", #{ description: "The changes of a session's repository, and their way back." })
namespace Diminuendo;

/** A file that differs between two trees. */
model ChangedFile {
  /** If the path is not UTF-8, its bytes above 127 are written as `\xNN`. */
  path: WorkspacePath;

  /** Earlier path of a renamed file. */
  oldPath?: WorkspacePath;

  /** Kind of change. */
  change: "created" | "modified" | "deleted" | "renamed";

  /** Type of the file; for a deleted one, its earlier type. */
  mode: "file" | "executable" | "link" | "submodule";

  /** Earlier type. Present if it has changed. */
  oldMode?: "file" | "executable" | "link" | "submodule";

  /** Number of added lines; 0 for a binary file. */
  additions: Count;

  /** Number of deleted lines; 0 for a binary file. */
  deletions: Count;

  /** Whether git treats the file as binary. */
  binary: boolean;

  /**
   * Identifies the change of this path, so that a client can remember that it was viewed. It stays the same when the change is committed,
   * or other lines of the base change. In the scope `since`, it is that of the scope `branch` if that has the file.
   */
  fingerprint?: string;

  /**
   * True for a lock file or a generated file, whose lines a client may fold. Absent otherwise. The name decides, unless `.gitattributes`
   * has `linguist-generated`, `gitlab-generated` or `-diff`. Only the attributes of the session's base count, not those that it has changed.
   */
  generated?: boolean;

  /** True if the working file differs from HEAD, so that a pull request would lack that part. Absent otherwise, and for a turn. */
  uncommitted?: boolean;

  /** True if the file is a git hook or configures hooks, and so may run on the machine of whoever checks it out. Absent otherwise. */
  hook?: boolean;

  /**
   * Present if the change is not, or not only, the work of the session. Absent for a turn, and once a user has committed the file.
   * - `included`: the session began with this uncommitted change of a user.
   * - `edited`: the same, and the session has changed the file further.
   * - `settings`: the file has an agent's local settings, such as `.claude/settings.local.json`.
   */
  personal?: "included" | "edited" | "settings";
}

/** A commit of a session. */
model CommitSummary {
  commit: GitObjectId;

  /** First line of its message. */
  subject: string;
}

/**
 * Commits of a folder that a session builds on, and that the folder's remote lacked when it was last fetched. A push publishes them. Those
 * that the session's last push has published do not count.
 */
model UnpushedCommits {
  /** Number of the commits. */
  count: Count;

  /** The newest of them, at most 100. */
  commits: CommitSummary[];

  /** Files that they change, at most 100. The scope `push` has all of them. */
  paths: WorkspacePath[];
}

/** A page of the files that differ between two trees, sorted by path. */
model ChangedFilePage {
  ...Page<ChangedFile>;

  /** Tree before the changes. */
  from: GitObjectId;

  /** Tree with the changes. Unless the scope is `turn`, that of the working files, which a commit names. */
  to: GitObjectId;

  /** Size of the changes of all pages. */
  totals: ChangeTotals;

  /** Checkpoint that has the tree `to`. */
  checkpoint: GitObjectId;

  /** Commit that is checked out in that checkpoint; null if there is none yet. */
  head: GitObjectId | null;

  /** Branch that is checked out in that checkpoint. Absent if HEAD is detached. */
  branch?: string;

  /** Whether its working files differ from `head`. */
  hasUncommitted: boolean;

  /** True if all uncommitted changes are `personal`, and none is `edited`: the session's own work is committed. Absent otherwise. */
  onlyPersonalUncommitted?: boolean;

  /**
   * Files whose uncommitted changes the session began with, and that its agent has put into commits of the scope, at most 100. Commits
   * that were pushed do not count. Absent if there are none.
   */
  committedPersonal?: WorkspacePath[];

  /** Present on the first page of the scopes `branch` and `push` if a push would publish commits of the folder. */
  unpushed?: UnpushedCommits;

  /** Commits up to `head` that belong to the scope, newest first, at most 100. Empty for the scope `since`. */
  commits: CommitSummary[];

  /** Paths that the checkpoint does not contain. Absent if there are none. */
  skipped?: SkippedPath[];

  /**
   * Reason why the changes may be outdated, for example a server that cannot be reached.
   *
   * If fetching the base fails or takes more than 22 seconds, the files are compared with the base as it was last fetched. The gateway
   * waits only 2 seconds if the session has no commits beyond the base. If the base was deleted, the files are compared with the default
   * branch. If it has no commit in common with the session, they are compared with the start of the session.
   */
  warning?: ErrorMessage;
}

/** Changed lines of a file, with the lines around them. */
model DiffHunk {
  /** Number of its first line in the earlier file. */
  oldStart: Count;

  /** Number of its lines in the earlier file. */
  oldLines: Count;

  /** Number of its first line in the new file. */
  newStart: Count;

  /** Number of its lines in the new file. */
  newLines: Count;

  /** Lines as in a unified diff: each begins with a space, `+`, `-` or a backslash, and has no line feed. */
  lines: string[];
}

/** The difference of one file. */
model FileDiff {
  /** Empty if the file is binary or too large. */
  hunks: DiffHunk[];

  /** Whether git treats the file as binary. */
  binary: boolean;

  /** True if a version exceeds `fileBytes` or `diffLines`. Absent otherwise. */
  tooLarge?: boolean;

  /** Earlier text. Absent if the file did not exist, is binary or is too large. */
  oldContent?: string;

  /** New text. Absent if the file was deleted, is binary or is too large. */
  newContent?: string;

  /** Encoding in which lines that are not UTF-8 were read. It keeps all bytes distinct, but may show wrong characters. Absent for UTF-8. */
  assumedEncoding?: "ISO-8859-1";
}

/** Steps of the user's own git that a request leaves out. If one fails, a detail of the error has the path of its field. */
model SkippedSteps {
  /** If true, no hook runs. */
  skipHooks?: boolean;

  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
}

/** Request body for committing files of the workspace. */
model NewCommit {
  /** Message of the commit. */
  @minLength(1)
  @maxLength(65536)
  message: string;

  /** Tree of the working files that was reviewed: `to` of the changes. */
  tree: GitObjectId;

  /** Files with uncommitted changes to commit. By default all but the `personal` ones. A renamed file needs both of its paths. */
  @minItems(1)
  @maxItems(10000)
  paths?: WorkspacePath[];

  /**
   * Whether a commit without `paths` leaves all `personal` files uncommitted, as it does by default. If false, it leaves out only an agent's
   * local settings. True fails with `INVALID_MESSAGE` together with `paths`.
   */
  omitPersonal?: boolean;

  ...SkippedSteps;
}

/** Result of committing. */
model CommitReceipt {
  commit: GitObjectId;

  /** Tree of the commit. */
  tree: GitObjectId;

  /** Tree that was to be committed. Present if a hook has changed the commit: review the difference before delivering it. */
  expectedTree?: GitObjectId;

  /** The `personal` files that a commit without `paths` has left uncommitted, at most 100. Absent if there are none. */
  omitted?: WorkspacePath[];
}

/** Request body for bringing work into the folder of a repository. */
model NewDelivery {
  /** A commit of the session. For `apply` it can also be a checkpoint. */
  commit: GitObjectId;

  /** Way of the delivery. */
  how?: DeliveryKind = "branch";

  /** For `branch`: the commit of the folder's branch that may be replaced although `commit` does not contain it. */
  replaces?: GitObjectId;

  /** For `merge`: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with `CONFLICT`. */
  expectedBase?: GitObjectId;

  ...SkippedSteps;
}

/** Result of a delivery. */
model DeliveryReceipt {
  how: DeliveryKind;

  /** Branch of the folder that has the work now. Absent for `apply`. */
  branch?: string;

  /** Newest commit of that branch. Absent for `apply`. */
  commit?: GitObjectId;

  /** True if the folder already had the work, so that nothing has changed. Absent otherwise. */
  unchanged?: boolean;

  /** Warning that the session's pull request stays open, or that the hook `post-merge` did not run or has failed. The merge is complete. */
  warning?: ErrorMessage;
}

/** All endpoints fail with `INVALID_STATE` if the workspace is not a git repository. */
@route("/api/v1/sessions/{sessionId}/changes")
@tag("Changes")
interface SessionChanges {
  /** Lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default. */
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  list(
    @path sessionId: SessionId,
    ...PageRequest,

    /**
     * State that the files are compared with.
     * - `branch`: the merge base with the branch that the session began from. These are the changes of the session.
     * - `push`: like `branch`, but before the `unpushed` commits. A push of all work would publish these changes.
     * - `uncommitted`: HEAD.
     * - `turn`: the start of the turn `turnId` is compared with its end.
     * - `since`: the earlier `checkpoint`. Changes that an update from the base has brought are left out. Where they conflict with the
     *   checkpoint, the tree `from` has conflict markers, so that the changes show the resolution.
     */
    @query scope?: "branch" | "push" | "uncommitted" | "turn" | "since" = "branch",

    /** The turn. Required for the scope `turn`, and rejected for others. */
    @query turnId?: TurnId,

    /** The `checkpoint` of earlier changes. Required for the scope `since`, and rejected for others. */
    @query checkpoint?: GitObjectId,

    /** If true, lines that differ only in whitespace are not counted. Their files are still listed. */
    @query ignoreWhitespace?: boolean = false,

    /** If false, the base is used as it was last fetched, which is faster. The scopes `uncommitted` and `turn` never fetch it. */
    @query fetch?: boolean = true,

    /** If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it. */
    @query takeCheckpoint?: boolean = true,
  ): ChangedFilePage | Problem;

  /** Returns the diff of one file. If git stores it as binary data, a filter that the session runs decodes it first, as git-crypt does. */
  @get
  @route("/diff")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.INVALID_STATE)
  diff(
    @path sessionId: SessionId,

    /** Tree before the changes. */
    @query from: GitObjectId,

    /** Tree with the changes. */
    @query to: GitObjectId,

    /** Path of the file. */
    @query @minLength(1) path: WorkspacePath,

    /** Earlier path of a renamed file. */
    @query @minLength(1) oldPath?: WorkspacePath,

    /** If true, lines that differ only in whitespace count as unchanged, and have their new text. */
    @query ignoreWhitespace?: boolean = false,
  ): FileDiff | Problem;

  /** Downloads the difference as a patch for `git apply`, with binary files. */
  @summary("Downloads a patch")
  @get
  @route("/patch")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  patch(
    @path sessionId: SessionId,

    /** Tree before the changes. */
    @query from: GitObjectId,

    /** Tree with the changes. */
    @query to: GitObjectId,

    /** If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply. */
    @query ignoreWhitespace?: boolean = false,
  ): Stream<"application/octet-stream"> | Problem;
}

@route("/api/v1/sessions/{sessionId}")
@tag("Changes")
interface SessionCommits {
  /**
   * Commits files of the workspace in the caller's name. The hooks of the repository run in the session's sandbox. Fails with `CONFLICT` if
   * the files differ from `tree`, and with `INVALID_STATE` if there is nothing to commit or a hook rejects it. The details then have
   * the last lines of the hook's output.
   *
   * Also fails with `INVALID_STATE` if a submodule is at a commit that its server lacks, or, without `paths`, has uncommitted changes.
   * Deliveries, pushes, pull requests and landings reject both too, the former in any new commit.
   *
   * The hooks may run for 5 minutes. Without a sandbox, they run only for an agent that can run commands anyway. In a sandbox on an
   * editor's folder, the user's global hooks run for this request, but not for the agent's commits.
   *
   * The commit continues if the caller disconnects. Meanwhile prompts are queued, and other changes such as saving a file have to be
   * retried. A restart of the gateway waits a few seconds for it. If the client then repeats the request, queued prompts may run first.
   */
  @summary("Commits files")
  @post
  @route("/commits")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT
  )
  create(@path sessionId: SessionId, ...SlowRequest, @body body: NewCommit): {
    @body body: CommitReceipt;
  } | InProgress | Problem;

  /**
   * Brings a commit into the folder of the session's repository. In development mode, commits are signed as for a push, and a merge runs the
   * user's hooks. Fails with `CONFLICT`, and changes nothing, if
   * work in the folder would be lost; each detail names a file, at most 100. Its path is `/body/how` if the cause is in the folder, and
   * `/body/commit` if the agent can remove it. A detail for `/body/replaces` names the commit by which the caller can confirm that a branch
   * is replaced. Fails with `INVALID_STATE` if the repository is not a folder.
   *
   * If writing fails halfway or takes more than 5 minutes, the earlier files are restored. A delivery never writes through a symlink.
   * `apply` can be repeated after more work, and leaves the index unchanged. It fails if the session has changed a submodule.
   *
   * `merge` and `apply` follow the folder's attributes and settings for merges. Merge drivers run in the session's sandbox, and the files of
   * one that may not run conflict. No diff driver runs. For a merge commit, the hooks `pre-merge-commit`, `prepare-commit-msg` and
   * `commit-msg` run in the session's sandbox too. The only hook that runs in the folder is `post-merge`, in development
   * mode and for a session without a sandbox.
   *
   * The user's line endings and filters apply. `merge` and `apply` therefore reject work that makes `.gitattributes` select a filter other
   * than LFS, changes a file that a filter's command names, or changes `.lfsconfig` while the folder uses LFS. Deliver such work as a
   * branch, and read these files before you merge it.
   */
  @summary("Delivers a commit to the folder")
  @post
  @route("/deliveries")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE,
    ErrorCode.CONFLICT
  )
  deliver(@path sessionId: SessionId, ...SlowRequest, @body body: NewDelivery): {
    @body body: DeliveryReceipt;
  } | InProgress | Problem;
}

/** Changes of a session. */
@requirements("rest")
enum SessionChangeRules {
  /** Reading, committing or delivering the changes of a session whose workspace is no git repository fails with `INVALID_STATE`. */
  `REST-CHANGES-1`,

  /** A commit that names another tree than that of the working files fails with `CONFLICT`. */
  `REST-CHANGES-2`,

  /** In the changes of a session, an uncommitted file with an agent's local settings has `personal` set to `settings`. */
  `REST-CHANGES-3`,

  /** An agent's local settings are committed only if `paths` names them. A commit without `paths` lists them in `omitted`. */
  `REST-CHANGES-4`,
}
