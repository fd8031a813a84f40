using Protocol;

namespace Diminuendo;

/** ID of a registered repository, assigned by the gateway. */
scalar RepositoryId extends Uuid;

/** Full hash of a commit or tree. */
@pattern("^[0-9a-f]{40}$")
scalar GitObjectId extends string;

/**
 * Place of a repository.
 * - `folder`: a folder on the gateway's machine.
 * - `git`: any server that serves git over HTTPS.
 * - `github`, `gitlab`: a repository at that service, with pull requests and checks.
 * - `gitea`: the same at Gitea or Forgejo.
 */
union RepositoryKind {
  string,
  folder: "folder",
  git: "git",
  github: "github",
  gitlab: "gitlab",
  gitea: "gitea",
}

/** Number of a pull request within its repository. */
@minValue(1)
scalar PullRequestNumber extends int32;

/** URL of the page of a pull request. */
@maxLength(2000)
@pattern("^https?://\\S+$")
scalar PullRequestPage extends string;

/**
 * A registered repository that a session begins with.
 *
 * The clone has no stash, and submodules come without their history. Outside of development mode, the only git setting that it gets from a
 * folder is `core.hooksPath`, if that names a folder of the repository. Agents fetch and push through a proxy of the gateway. It lets them
 * reach only their own repository, and push neither tags nor push options. To a folder's remote they can push only HEAD or one of its
 * ancestors. `GH_REPO` names the repository for `gh`, and `gh pr create` needs `--head`.
 *
 * In development mode, the agent also gets what it stores by the path of the folder. For Claude Code, that is the user's trust, MCP
 * servers, plugins, memory, and the instructions in parent folders. A sandbox gets a copy of the memory. For Codex and Gemini CLI, it is
 * the user's trust. `.gemini/.env` is copied only if `copyFiles` names it.
 */
model SourceReference {
  repositoryId: RepositoryId;

  /**
   * Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
   * mode, also a branch of a folder's remote, such as `origin/login`. With `pullRequest`, it names the base of that pull request.
   */
  ref?: GitReference;

  /**
   * Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
   * its remote `upstream` if it has one. Fails with `NOT_FOUND` if it does not exist, and with `INVALID_MESSAGE` for another repository.
   */
  pullRequest?: PullRequestNumber | PullRequestPage;

  /**
   * If true, the session also gets the uncommitted files of a folder, as they are now. Fails with `INVALID_MESSAGE` for other kinds, with
   * `pullRequest`, and if `ref` is not the branch that is checked out.
   *
   * It does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.
   */
  includeUncommitted?: boolean = false;

  /**
   * If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
   * is not changed. It has no effect outside of development mode, nor with `includeUncommitted` or `pullRequest`.
   *
   * Merging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays
   * empty if the folder lacks its new commit.
   */
  preferUpstream?: boolean;
}

/** The branch of the same name that a branch of a folder tracks at a remote. */
model UpstreamBranch {
  /** Name of the folder's remote. */
  @maxLength(250)
  @pattern("^\\w[\\w.-]*$")
  remote: string;

  /** Name of both branches. */
  branch: GitReference;

  /** Newest known commit of the upstream. */
  commit: GitObjectId;

  /** Number of commits that only the folder's branch has. */
  ahead: Count;

  /** Number of commits that only the upstream has. */
  behind: Count;

  /** Reason why the remote could not be fetched in time. The other fields are then those of the last fetch. */
  message?: ErrorMessage;
}

/**
 * The registered repository that a session began with.
 *
 * Commits name the member who created the session. The gateway's git proxy adds the repository's token until the session is archived or
 * deleted. It also serves SSH remotes, because SSH keys are not supported. Other repositories are reached without the token. Those of the
 * same owner are rejected if their names begin with the name of the session's repository.
 *
 * A session can push to, overwrite and delete its own `branch` and the branches that it has created. The gateway rejects the whole push if
 * it has another branch, the default branch, a tag, any other ref, push options, or more than 20 branches. A fork does not own the branches
 * of its parent, and an imported session does not own those that it created before the export.
 */
model SessionSource {
  repositoryId: RepositoryId;
  kind: RepositoryKind;

  /** Name of the repository when the session began. */
  name: string;

  /** Branch or tag that the session began from, or the base of `pullRequest`. Its changes are compared with it. */
  ref: GitReference;

  /** Remote of the folder that has `ref` and `pullRequest`. Absent if the session began from the folder itself, or from a server. */
  @maxLength(250)
  @pattern("^\\w[\\w.-]*$")
  remote?: string;

  /** Number of the pull request that the session began from. */
  pullRequest?: PullRequestNumber;

  /** Page of that pull request. Absent if the gateway does not know it. */
  pullRequestUrl?: string;

  /** Commit of that pull request when the session began, if it comes from a fork: no branch of the repository was at that commit. */
  forkCommit?: GitObjectId;

  /** True if the gateway has inferred `ref` from the commits of the pull request, because it could not ask the server. */
  isBaseInferred?: boolean;

  /** Branch of `remote` that the session began from, which `pushBack` writes. Absent for the default branch, and for a fork's pull request. */
  head?: GitReference;

  /**
   * The session's own branch, under whose name its work is pushed, proposed and delivered. It follows the branch that is checked out in the
   * clone, unless that is the base or a copy of somebody else's branch.
   */
  branch: GitReference;

  /** True once a person or an agent has named `branch`. Until then, the gateway appends a number if the name is taken. */
  isRenamed?: boolean;

  /** Whether the session began with the uncommitted files of the folder. */
  includeUncommitted: boolean;

  /** True if the request had `preferUpstream` for a branch of the folder, without its uncommitted files. */
  preferUpstream?: boolean;

  /** With `preferUpstream`: the upstream of `ref` when the clone was made. The session began from its commit if `ahead` is 0. */
  upstream?: UpstreamBranch;

  /**
   * `cloning` until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. REST requests for its files,
   * changes, branch, tests and landings wait for the clone. If cloning has `failed`, the next turn tries again.
   */
  state: "cloning" | "ready" | "failed";

  /** Progress of cloning in percent. */
  @minValue(0)
  @maxValue(100)
  progress?: int32;

  /** Reason why cloning has failed. If the state is `ready`: what the clone lacks, for example a submodule. */
  message?: ErrorMessage;
}

/** Size of a difference between two trees. */
model ChangeTotals {
  /** Number of changed files. */
  files: Count;

  /** Number of added lines. */
  additions: Count;

  /** Number of deleted lines. */
  deletions: Count;
}

/**
 * A check of the newest commit of a pull request, such as a job of CI.
 *
 * GitHub's jobs have the result that the page of the pull request shows. A job with `continue-on-error` still fails, and one that exceeds
 * `timeout-minutes` is cancelled. Runs that were started by hand or by a schedule are left out.
 */
model PullRequestCheck {
  /** Name of the check. */
  name: string;

  /** Result of the check. */
  state: "pending" | "passed" | "failed" | "skipped";

  /** Page with the details. Absent if it has none. */
  url?: string;

  /** True if it has failed but is allowed to, as by `allow_failure` at GitLab. `state` is then `skipped`. Absent otherwise. */
  optional?: boolean;

  /** True if it was cancelled before it had a result. `state` is then `skipped`. Absent otherwise. */
  cancelled?: boolean;

  /** True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise. */
  canRerun?: boolean;
}

/** ID of a thread or failed check of a pull request. It changes with the content, for example with a reply. */
@pattern("^[0-9a-f]{12}$")
scalar FeedbackId extends string;

/** Summary of the feedback on a pull request. */
model FeedbackSummary {
  /** Number of threads whose `status` is `new`. */
  comments: Count;

  /** Number of failed checks that the agent has not received. */
  checks: Count;

  /** Opaque value that changes whenever the feedback does. */
  version: string;

  /** Threads and checks that the agent has received. */
  sent: FeedbackId[];
}

/**
 * Way in which a server merges a pull request.
 * - `merge`: with a merge commit.
 * - `squash`: as one commit.
 * - `rebase`: with copies of its commits on top of the base.
 * - `fastForward`: by moving the base to its newest commit.
 */
union MergeMethod {
  "merge",
  "squash",
  "rebase",
  "fastForward",
}

/**
 * Reason why a server does not merge a pull request now.
 * - `draft`: it is not ready for review.
 * - `conflict`: it conflicts with the base.
 * - `behind`: it must first be updated from the base.
 * - `checks`: required checks are running or have failed.
 * - `review`: it needs an approval, changes are requested, or threads are unresolved.
 * - `permission`: the token may not merge into the base.
 * - `checking`: the server has not decided yet.
 * - `queued`: it is in a merge queue already.
 * - `other`: another rule of the server.
 */
union MergeBlocker {
  "draft",
  "conflict",
  "behind",
  "checks",
  "review",
  "permission",
  "checking",
  "queued",
  "other",
}

/** The conditions on which a server merges a pull request. */
model MergeStatus {
  /** Methods that the repository permits, with the default first. */
  methods: MergeMethod[];

  /** True if merging adds it to a merge queue or merge train. Absent otherwise. */
  usesQueue?: boolean;

  /** Absent if the server allows the merge, as far as its API shows. */
  blocker?: MergeBlocker;

  /** Explanation of `blocker` for people. */
  message?: string;

  /** True if `blocker` is `review` because threads have to be resolved. Absent otherwise. */
  needsResolvedThreads?: boolean;

  /** Accounts and teams whose review is requested and still missing. Absent if there are none. */
  requestedReviewers?: string[];

  /** `enabled` if the server merges by itself once its rules are met, and `available` if it offers that. Absent otherwise. */
  autoMerge?: "available" | "enabled";

  /** Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise. */
  removedFromQueue?: string;
}

/** The pull request of a session. GitLab calls it a merge request. */
model SessionPullRequest {
  /** Number within the repository. */
  @minValue(1)
  number: safeint;

  /** Page of the pull request. */
  url: string;

  /** Title of the pull request. */
  title: string;

  /** Whether it is open, or how it has ended. */
  state: "open" | "closed" | "merged";

  /** Whether it is not ready for review yet. */
  draft: boolean;

  /** Branch with the changes. */
  head: string;

  /** Branch that the changes are for. */
  base: string;

  /** Newest commit of `head`. */
  commit: GitObjectId;

  /** Checks of that commit. */
  checks: PullRequestCheck[];

  /** Explanation for people, if the gateway cannot read the checks, so that `checks` may be incomplete or outdated. Absent otherwise. */
  checksProblem?: string;

  /** True if it is merged, and the server still has the session's branch `head` at `commit`. Absent otherwise. */
  canDeleteBranch?: boolean;

  /** For a folder: the remote to which the session keeps pushing. If it is absent, that is the remote to which git pushes `source.ref`. */
  pushRemote?: string;

  /** Absent until it has had a comment or a failed check. */
  feedback?: FeedbackSummary;

  /** Absent unless it is open, and the gateway has read the conditions for `commit`. */
  merge?: MergeStatus;
}

/**
 * Way in which work gets into the folder of a repository.
 * - `branch`: the folder gets the session's branch. Its files and its HEAD stay unchanged.
 * - `merge`: the commit is merged into the branch that is checked out.
 * - `apply`: the difference since the session began is applied to the working files, without a commit.
 */
union DeliveryKind {
  "branch",
  "merge",
  "apply",
}

/** A path that a checkpoint does not contain. */
model SkippedPath {
  path: WorkspacePath;

  /**
   * `size`: the file exceeds `checkpointFileBytes`, or is `unreadable`. `repository`: the folder is a separate repository, and no
   * submodule. `submodule`: the folder is a submodule with uncommitted changes, and the checkpoint has only its commit.
   */
  reason: "size" | "repository" | "submodule";

  /** Present if the permissions of the file forbid reading it. Show this instead of `reason`. */
  unreadable?: true;
}

/**
 * The gateway has stored the state of the workspace's repository: HEAD, branch, index, and all files that git does not ignore. Only sent
 * for workspaces that are git repositories.
 *
 * Taking a checkpoint adds nothing to the repository, and runs none of its hooks or filters. It includes an unfinished merge, whose
 * prepared message becomes `Merge commit 'ID'` when it is restored. LFS content that the repository already has is not stored, but fetched
 * again. Edits of files marked `assume-unchanged` or `skip-worktree` stay out of the changes and of commits, but a fork gets them.
 */
@event
@durable
@chapter("Git")
model CheckpointCreated {
  ...SessionEvent<"checkpoint.created">;

  /** Turn before or after which it was taken. Absent between turns. */
  turnId?: TurnId;

  /** Occasion of the checkpoint. `other` is a new clone, a review, a commit or a rewind. */
  moment: "before_turn" | "after_turn" | "other";

  /** ID of the checkpoint. Equal states have equal IDs. */
  checkpoint: GitObjectId;

  /** Tree of the working files. */
  tree: GitObjectId;

  /** Commit that was checked out; null if the branch has no commit yet. */
  head: GitObjectId | null;

  /** Branch that was checked out. Absent if HEAD was detached. */
  branch?: string;

  /** Paths that it does not contain, at most `rewindPaths`. Absent if there are none. */
  skipped?: SkippedPath[];

  /** Paths of the files that the running turn has changed since the previous checkpoint, up to `changedPathsBytes`. Absent if none is known. */
  changedPaths?: string[];
}

/**
 * A checkpoint could not be taken, or a rewind could not restore one. The turn is not affected. A rewind to this point restores the
 * versions of files only. Also sent if a rewind has replaced a damaged repository.
 *
 * For example, a repository with SHA-256 or a reftable cannot have checkpoints. A damaged `.git` moves to `.git/damaged-TIME`, with its
 * branches and its stash.
 */
@event
@durable
@chapter("Git")
model CheckpointFailed {
  ...SessionEvent<"checkpoint.failed">;

  /** Turn before or after which it was to be taken. Absent between turns. */
  turnId?: TurnId;

  message: ErrorMessage;
}

/**
 * The session has lost its worker, which may have had changes that were not stored yet, or its database. It continues with what was stored.
 * File versions and checkpoints of the events between `afterSeq` and this one may be missing. No event is lost, unless there is `lostEvents`.
 * A session also reports this if it was restored from a backup that lacks such changes.
 *
 * A worker stores changes before a turn ends, before it answers a request that changes files, and before it releases or archives the
 * session. It also does so every 30 seconds during a turn, every 10 seconds while a terminal runs, and otherwise every minute. It never
 * stores owners, extended attributes, git's locks, paths above 3,500 bytes, or files above 1 GiB that are 99 % holes. Hard links become
 * copies.
 *
 * If the effect of a request was lost, such as a commit or a rewind, repeating its `Idempotency-Key` executes it again, and can fail.
 */
@event
@durable
@chapter("Git")
model FilesLost {
  ...SessionEvent<"files_lost">;

  /** The files include the effects of all events up to this one. */
  afterSeq: Count;

  /** The files include all changes before this time. Absent if nothing was stored. */
  storedAt?: UnixMillis;

  /**
   * Number of events after `afterSeq` that are lost, because the database of the session was missing or was replaced by an older copy. The
   * log then has a new `epoch`, and the files may be missing, older or newer than the log.
   */
  lostEvents?: Count;
}

/**
 * Changes to the session's files are only on the disk of its worker, because the bucket has failed or has not answered in time. Work
 * continues, and the worker keeps trying. The event precedes the end of each turn, and the reply to each change, whose files are not stored.
 * The warning lasts until `files_stored` or `files_lost`.
 *
 * The worker waits 10 seconds for the bucket before the first warning, and 2 seconds before further ones. It retries every 5 seconds.
 */
@event
@durable
@chapter("Git")
model FilesUnstored {
  ...SessionEvent<"files_unstored">;
}

/** The bucket has the changes that `files_unstored` has warned of. */
@event
@durable
@chapter("Git")
model FilesStored {
  ...SessionEvent<"files_stored">;
}

/** ID of a discard, assigned by the gateway. */
scalar DiscardId extends Uuid;

/** Position of a hunk in the two versions of a file. */
model HunkRange {
  /** Number of its first line in the earlier file. */
  oldStart: Count;

  /** Number of its lines in the earlier file. */
  oldLines: Count;

  /** Number of its first line in the new file. */
  newStart: Count;

  /** Number of its lines in the new file. */
  newLines: Count;
}

/** A user has discarded changes of a file. */
@event
@durable
@chapter("Git")
model ChangesDiscarded {
  ...SessionEvent<"changes.discarded">;
  discardId: DiscardId;

  /** Path of the file in the review. */
  path: WorkspacePath;

  /** Path to which a renamed file has returned. */
  oldPath?: WorkspacePath;

  /** Present if only this hunk was discarded. */
  hunk?: HunkRange;

  /** Present if the repair of this landing was discarded, with its commits. `path` is then the first of its files. */
  landingId?: LandingId;

  /** Checkpoint before the discard. */
  before: GitObjectId;

  /** Checkpoint after the discard. */
  after: GitObjectId;

  /** User who discarded the changes. */
  userId: UserId;
}

/** A user has undone a discard. */
@event
@durable
@chapter("Git")
model ChangesRestored {
  ...SessionEvent<"changes.restored">;
  discardId: DiscardId;

  /** Path of the file, as in `changes.discarded`. */
  path: WorkspacePath;

  /** User who undid the discard. */
  userId: UserId;
}

/** A user has committed files of the workspace. */
@event
@durable
@chapter("Git")
model CommitCreated {
  ...SessionEvent<"commit.created">;
  commit: GitObjectId;

  /** First line of the commit's message. */
  subject: string;

  /** User who made the commit. */
  userId: UserId;

  /** `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation. */
  doneBy?: "gateway";
}

/** A user has updated the session's branch from another one, or has continued or aborted an unfinished operation of git. */
@event
@durable
@chapter("Git")
model BranchUpdated {
  ...SessionEvent<"branch.updated">;

  /** Commit that is checked out afterwards. */
  commit: GitObjectId;

  /** Step that was taken. */
  how: "merge" | "rebase" | "continue" | "abort";

  /** The other branch, with the name of its remote if it has one. Absent for `continue` and `abort`. */
  branch?: string;

  /** Whether files have conflicts afterwards. */
  hasConflicts: boolean;

  /** User who made the update. */
  userId: UserId;

  /** `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation. */
  doneBy?: "gateway";
}

/** A user has brought a commit into the repository's folder, or pushed it. A rewind does not undo that. */
@event
@durable
@chapter("Git")
model CommitDelivered {
  ...SessionEvent<"commit.delivered">;
  commit: GitObjectId;

  /** Way of the delivery; see `DeliveryKind`. */
  how: "branch" | "merge" | "apply" | "push";

  /** Branch that has the commit now. Absent for `apply`. */
  branch?: string;

  /** User who delivered the commit. */
  userId: UserId;

  /** `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation. */
  doneBy?: "gateway";
}

/** The session's pull request was created or found, or one of its fields has changed. */
@event
@durable
@chapter("Git")
model PullRequestUpdated {
  ...SessionEvent<"pull_request.updated">;
  pullRequest: SessionPullRequest;
}
