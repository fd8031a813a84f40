using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Way in which a session gets the commits of another branch. */
union UpdateMethod {
  "merge",
  "rebase",
}

/** HEAD of a session, compared with another branch. */
model BranchComparison {
  /** Name of the other branch, or of a tag. */
  name: string;

  /** Remote of the folder that has it. Absent for a branch of the repository itself. */
  remote?: string;

  /** Its newest commit. */
  commit: GitObjectId;

  /** Number of the session's commits that it lacks. */
  ahead: Count;

  /** Number of its commits that the session lacks. */
  behind: Count;

  /** Files that a merge would conflict in, committed or not, at most 100. Absent if git is too old to find that out: before 2.38. */
  conflicts?: WorkspacePath[];
}

/** An operation of git that has stopped halfway in a workspace. */
model UnfinishedOperation {
  /** Name of the operation; `uncommitted` if only uncommitted changes have conflicts. */
  kind: "merge" | "rebase" | "cherry-pick" | "revert" | "uncommitted";

  /** Files whose conflicts are not marked as resolved, at most 100. */
  conflicts: WorkspacePath[];

  /** Whether some of them contain conflict markers, so that the operation cannot continue. */
  hasMarkers: boolean;

  /** Whether the state before the operation is known. */
  canAbort: boolean;

  /** Text of a turn that asks the agent to complete the operation. */
  prompt: string;
}

/** The state of a session's branch. A session that began without a repository has none of the comparisons. */
model BranchState {
  /** Commit that is checked out; null if there is none yet. */
  head: GitObjectId | null;

  /**
   * The branch that the work goes to: the base of the open pull request, else the branch that the session began from. For a folder in
   * development mode, that of its remote if the remote has it.
   */
  base?: BranchComparison;

  /** Name of a base that no longer exists. `base` is then the default branch. */
  missingBase?: string;

  /** The branch that is checked out in the folder, which a delivery merges into. Absent if it is at the commit of `base`. */
  folder?: BranchComparison;

  /** The session's branch at the server. Commits that the session has rebased do not count as `behind`. */
  pushed?: BranchComparison;

  /** Whether the session's branch at the server contains `head`. */
  isPushed: boolean;

  operation?: UnfinishedOperation;

  /** Default of an update: `rebase` if the user's git has `pull.rebase` in the folder, in development mode; otherwise `merge`. */
  method: UpdateMethod;

  /** True if a fetch is still running, so that a later request may have a newer state. Absent otherwise. */
  isFetching?: boolean;

  /** Reason why the state may be outdated, for example a server that cannot be reached. */
  warning?: ErrorMessage;
}

/** Request body for updating a session's branch. */
model NewBranchUpdate {
  /**
   * `continue` and `abort` end the unfinished operation. They fail with `INVALID_MESSAGE` together with `from` or `method`. Aborting an
   * update drops later edits only in the files that had conflicts, and fails if others are in the way.
   */
  action?: "start" | "continue" | "abort" = "start";

  /** The comparison of the branch's state whose commits the session gets. By default `base`. */
  from?: "base" | "folder" | "pushed";

  /** By default that of the branch's state. For `pushed`, the gateway uses the other way if this one would duplicate commits. */
  method?: UpdateMethod;

  ...SkippedSteps;
}

/** Result of updating a session's branch. */
model BranchUpdateReceipt {
  /**
   * State of the workspace.
   * - `updated`: it has the commits, and its uncommitted changes.
   * - `unchanged`: it already had them.
   * - `conflicts`: the update is unfinished, and files have conflicts.
   * - `needs_agent`: nothing has changed, because the gateway cannot do this update, for example a rebase whose commits conflict.
   * - `aborted`: the unfinished operation was undone.
   */
  outcome: "updated" | "unchanged" | "conflicts" | "needs_agent" | "aborted";

  /** Commit that is checked out now. */
  head: GitObjectId;

  /** Files that conflict or are in the way, at most 100. */
  conflicts: WorkspacePath[];

  /** Text of a turn that asks the agent to do the rest, such as resolving conflicts or updating submodules. Absent if nothing is left. */
  prompt?: string;

  /** A step that has failed or is left, for example a fetch or the hook `post-merge`. */
  warning?: ErrorMessage;
}

/** Both endpoints fail with `INVALID_STATE` if the workspace is not a git repository. */
@route("/api/v1/sessions/{sessionId}/branch")
@tag("Changes")
interface SessionBranch {
  /** Returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch. */
  @summary("Returns the state of the branch")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.INVALID_STATE)
  read(
    @path sessionId: SessionId,

    /** If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten. */
    @query fetch?: boolean = false,

    /** If false, uses the newest checkpoint, and reads no working file. */
    @query takeCheckpoint?: boolean = true,
  ): BranchState | Problem;

  /**
   * Fetches, and updates a session's branch by a merge or a rebase. Uncommitted changes stay uncommitted. In development mode, it runs the
   * user's hooks and signs the commits. Fails with `INVALID_STATE` if the branch does not exist or has no commit in common with the
   * session. A detail for `/body/action` means that an operation is unfinished, or cannot be continued or aborted. Fails with `CONFLICT` if
   * files change meanwhile.
   *
   * The agent has to do the update if an ignored or personal file is at risk, and has to download the submodules and LFS files that a
   * new clone would lack too. The update stops if settings for agents conflict while they can lack consent. Resolve such a conflict in your
   * own checkout.
   */
  @summary("Updates the branch")
  @post
  @route("/updates")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT
  )
  update(@path sessionId: SessionId, ...SlowRequest, @body body: NewBranchUpdate): {
    @body body: BranchUpdateReceipt;
  } | InProgress | Problem;
}

/** The branch of a session. */
@requirements("rest")
enum BranchRules {
  /** Reading or updating the branch of a session whose workspace is no git repository fails with `INVALID_STATE`. */
  `REST-BRANCH-1`,

  /** Renaming the branch of a session without `source` fails with `INVALID_STATE`. */
  `REST-BRANCH-2`,
}
