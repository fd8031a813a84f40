using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Repositories", #{ description: "Git repositories that sessions work on." })
namespace Diminuendo;

/** Web address of a remote, such as `https://github.com/acme/shop`. */
@minLength(1)
@maxLength(4096)
scalar RemoteAddress extends string;

/** User name of an account in `gh`. */
@maxLength(100)
@pattern("^[A-Za-z0-9_][A-Za-z0-9_.-]*$")
scalar GhAccount extends string;

/** Display name of a repository. */
@minLength(1)
@maxLength(200)
scalar RepositoryTitle extends string;

/** Command for the shell. */
@minLength(1)
@maxLength(4000)
scalar SetupCommand extends string;

/** Patterns of files, written like the lines of `.gitignore`. */
@maxItems(50)
model CopyFiles is CopyFilePattern[];

/** Pattern of files, written like a line of `.gitignore`. */
@minLength(1)
@maxLength(500)
scalar CopyFilePattern extends string;

/** Patterns of test files, written like the lines of `.gitignore`. */
@maxItems(50)
model TestPaths is CopyFilePattern[];

/** Time limit of one run of a test command, in milliseconds. */
@minValue(1000)
@maxValue(3600000)
scalar TestTimeLimit extends safeint;

/** The tests of a repository, which landings, comparisons and reviews run. */
model RepositoryTests {
  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: SetupCommand;

  /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`. */
  testPaths?: TestPaths;

  /** Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes. */
  testTimeLimitMs?: TestTimeLimit;
}

/** A git repository that sessions can begin with. The gateway keeps a mirror of it, from which each session gets its own clone. */
model Repository {
  id: RepositoryId;
  name: RepositoryTitle;
  kind: RepositoryKind;

  /** Real path of the folder, or URL of the repository. */
  location: string;

  /** Credential of the tenant with the token for the server. */
  credential?: CredentialName;

  /** Web address of the folder's remote for which the gateway's user has agreed that pull requests use their own login. */
  ownLogin?: RemoteAddress;

  /** Account of `gh` that the user has chosen for `ownLogin`. Absent if the active one is used. */
  ownLoginAccount?: GhAccount;

  /**
   * False until somebody agrees that agents and git use the repository's own hooks, MCP servers and similar settings. Meanwhile only an
   * agent uses them in which the gateway's user has trusted the folder. Absent means true.
   *
   * Consent belongs to the project, which is recognized by its first commits. If the folder has another project, this becomes false, and the
   * trust that agents have recorded stops counting. The repository also loses its commands, `copyFiles`, `ownLogin`, `acceptedVersions`,
   * permission rules and permitted hosts.
   *
   * An agent in which the user has marked the folder as untrusted never uses them. OpenCode records no trust.
   *
   * Until then, git uses the user's global settings and hooks, but only the harmless settings of a folder's own `.git/config`. This has the
   * following effects:
   * - A push fails if the folder sets `core.sshCommand`, a credential helper, a proxy or a URL rewrite, because it could reach another
   *   server or use another account. The same holds for a remote that needs a helper such as `ext::`, or whose path is relative or inside
   *   the folder.
   * - A commit, a push or an update fails if one of its hooks was left out, unless the request has `skipHooks`.
   * - Signing fails if the folder names a signing program, unless the request has `skipSigning`.
   * - A delivery by `merge` or `apply` fails if settings other than aliases, `hook.*` and `core.hooksPath` were left out. A branch can
   *   still be delivered.
   */
  isTrusted?: boolean;

  /** Versions of pull requests that people have accepted, newest first. */
  acceptedVersions?: AcceptedVersions;

  ...RepositorySetup;
  workerLabels?: WorkerLabels;
  unneededFilters?: UnneededFilters;

  /** Present if finished work is reviewed automatically. */
  autoReview?: AutoReview;

  /** `mirroring` until the mirror is complete. Sessions can be created before. If it has `failed`, the next session tries again. */
  state: "mirroring" | "ready" | "failed";

  /** Progress of mirroring in percent. */
  @minValue(0)
  @maxValue(100)
  progress?: int32;

  /** Reason why mirroring has failed. If the state is `ready`: why the mirror could not be brought up to date. */
  message?: ErrorMessage;

  /** Branch that sessions begin from by default. Absent while it is unknown. */
  defaultBranch?: string;

  /** Number of files of a folder that differ from its HEAD or are untracked. Only present when a single repository is read. */
  uncommittedFiles?: Count;

  /** Paths of the first 100 of `uncommittedFiles`. */
  uncommittedPaths?: string[];

  /** User who registered the repository. */
  createdBy: UserId;

  /** Time of the registration. */
  createdAt: Instant;
}

/** A page of repositories, newest first. */
model RepositoryPage is Page<Repository>;

/** Request body for registering a repository. */
model NewRepository {
  /** See `RepositoryKind`. */
  kind: "folder" | "git" | "github" | "gitlab" | "gitea";

  /** Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password. */
  @minLength(1)
  @maxLength(4096)
  location: string;

  /** Display name. By default the last part of `location`. */
  name?: RepositoryTitle;

  /**
   * Credential of the tenant with the token for the server, or with `USER:PASSWORD`. The caller also needs `credential:manage`. Without it,
   * `github` uses the tenant's integration if that is for the same server.
   */
  credential?: CredentialName;

  /** Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default. */
  isTrusted?: boolean;

  ...RepositorySetup;
  workerLabels?: WorkerLabels;
  unneededFilters?: UnneededFilters;
}

/** Name of a filter of git, as in `filter=NAME` of `.gitattributes`. */
@maxLength(100)
@pattern("^[^\\u0000-\\u0020\\u007f]+$")
scalar GitFilterName extends string;

/**
 * Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
 * fails with `INVALID_STATE` if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
 * all the same.
 */
@maxItems(16)
model UnneededFilters is GitFilterName[];

/** Request body for changing a repository. Omitted fields stay unchanged, and null removes a field. */
model RepositoryPatch {
  /** New display name. */
  name?: RepositoryTitle;

  /**
   * New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
   * deliver to it. If the repository keeps a credential, the caller also needs `credential:manage`.
   *
   * If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for `isTrusted`. The
   * other fields of the request still apply.
   *
   * In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
   * number there.
   */
  @minLength(1)
  @maxLength(4096)
  location?: string;

  /** New credential. The caller also needs `credential:manage`. */
  credential?: CredentialName | null;

  /**
   * Web address of a remote of the folder, such as `https://github.com/acme/shop`. It agrees that pull requests there use the token that the
   * gateway's user has in `gh`, `glab` or git's credential helper, until the remote or `location` changes. Null withdraws that. The caller
   * also needs `credential:manage`. Fails with `FORBIDDEN` outside of development mode.
   *
   * Set it also if the web address of the server differs from its SSH host. If the login of `glab` has expired, it gets one attempt to
   * refresh it. Without `ownLogin`, pull requests use the token of the GitHub integration, or of a registered repository at that server.
   */
  ownLogin?: RemoteAddress | null;

  /**
   * Account of `gh` for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of `ownLogin`. Null selects the
   * active account. It requires `ownLogin` and the same rights, and ends with it. If the host denies a push or a pull request, the error has
   * a detail `may be NAME` for `/body/ownLoginAccount` for each other account.
   *
   * SSH keeps using the user's key, and the active account of `gh` does not change.
   */
  ownLoginAccount?: GhAccount | null;

  /** New command for new clones, and for sessions in which none has succeeded. */
  setupCommand?: SetupCommand | null;

  /** New list of ignored files for new clones. It may be empty. */
  copyFiles?: CopyFiles;

  /** New command that starts the application. */
  runCommand?: SetupCommand | null;

  /** New pattern for the branches of new sessions. */
  branchPattern?: BranchPattern | null;

  /** New command that runs the tests. */
  testCommand?: SetupCommand | null;

  /** New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval. */
  fixCommand?: SetupCommand | null;

  /** New patterns of test files. An empty list restores the default. */
  testPaths?: TestPaths;

  /** New time limit of a test run, in milliseconds. */
  testTimeLimitMs?: TestTimeLimit | null;

  /** New settings for automatic reviews, with all fields. */
  autoReview?: AutoReview | null;

  /** New labels, which apply when a session next gets a worker. An empty list removes them. */
  workerLabels?: WorkerLabels;

  /** New names of the filters that files do not need. An empty list removes them. */
  unneededFilters?: UnneededFilters;

  /** The `hash` of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too. */
  reviewedSetup?: ContentHash;

  /** Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests. */
  isTrusted?: boolean;

  /** Versions from a `TrustRequest` that a person has accepted. They are added, and the repository keeps the newest 100. */
  acceptedVersions?: AcceptedVersions;
}

/** A branch of a repository. */
model RepositoryBranch {
  /** Name of the branch. */
  name: string;

  commit: GitObjectId;
}

/** A page of branches, sorted by name. */
model RepositoryBranchPage is Page<RepositoryBranch>;

/** Result of fetching the upstream of a folder. */
model RepositoryUpstream {
  /** Absent if the branch has none, outside of development mode, and for a repository that is not a folder. */
  upstream?: UpstreamBranch;
}

/** A folder on the gateway's machine. */
model Folder {
  /** Absolute path of the folder. */
  path: string;

  /** Whether it is the top folder of a git repository. */
  isRepository: boolean;
}

/** A page of folders, sorted by path. */
model FolderPage is Page<Folder>;

/** Data of the journal's entries about repositories. Their subject is `repositories/{id}`. */
@journalEntries
model RepositoryEntries {
  /** A repository was registered. */
  `repository.created`: {};

  /** A repository was changed. */
  `repository.changed`: {};

  /** A repository was deleted. */
  `repository.deleted`: {};
}

@route("/api/v1/repositories")
@tag("Repositories")
interface Repositories {
  /** Lists the tenant's repositories, newest first. */
  @summary("Lists repositories")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): RepositoryPage | Problem;

  /**
   * Registers a repository, and begins to mirror it. A folder requires development mode, or a real path below a root that
   * `REPOSITORY_ROOTS` gives to the tenant; otherwise the request fails with `FORBIDDEN`. Fails with `CONFLICT` if the location is
   * registered already, or if the tenant has `repositories` of them.
   *
   * The first copy may take 5 minutes and have 2 GiB. A folder must neither contain the gateway's data nor be inside it, and cannot be a
   * sub-folder of a repository. If it is a linked worktree, its repository has to be below a root too.
   */
  @summary("Registers a repository")
  @post
  @permission(Permission.integrationManage)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE)
  create(...SlowRequest, @body body: NewRepository): Created<Repository> | InProgress | Problem;

  /** Returns a repository. */
  @get
  @route("/{repositoryId}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(#{ property: "state", running: #["mirroring"], final: #["ready", "failed"] })
  read(@path repositoryId: RepositoryId): Versioned<Repository> | NotModified | Problem;

  /**
   * Updates a repository. Omitted fields stay unchanged. Fails with `CONFLICT` if another repository has the new location, and with
   * `INVALID_MESSAGE` for another `kind`.
   */
  @patch(#{ implicitOptionality: false })
  @route("/{repositoryId}")
  @permission(Permission.integrationManage)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.AGENT_NOT_FOUND
  )
  @fixedFields("kind")
  update(
    @path repositoryId: RepositoryId,
    ...VersionedRequest,
    ...IdempotentRequest,
    @body body: RepositoryPatch,
  ): Versioned<Repository> | Problem;

  /**
   * Removes a repository from the gateway. Its folder or server is not changed. Its sessions keep their clones, but can no longer fetch, push
   * or deliver. While projects or automations use it, the request fails with `CONFLICT`, which names them.
   *
   * Its permission rules are deleted. The mirror is removed within a day after the last of its sessions.
   */
  @delete
  @route("/{repositoryId}")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE)
  delete(@path repositoryId: RepositoryId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /** Lists the branches of a repository. Fails with `INVALID_STATE` until it is mirrored. */
  @get
  @route("/{repositoryId}/branches")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  branches(
    @path repositoryId: RepositoryId,
    ...PageRequest,

    /** Whether to add the branches of a folder's remotes as last fetched, such as `origin/login`. Only development mode has them. */
    @query includeRemote?: boolean = false,
  ): RepositoryBranchPage | Problem;

  /**
   * Compares the checked-out branch of a folder with its upstream. This shows where a session with `preferUpstream` would begin. The gateway
   * first fetches into its mirror, and waits up to 3 seconds for that. Fails with `INVALID_STATE` until the folder is mirrored.
   */
  @summary("Compares a folder with its upstream")
  @get
  @route("/{repositoryId}/upstream")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  upstream(@path repositoryId: RepositoryId): RepositoryUpstream | Problem;

  /**
   * Finds files and folders that a new session would have by their paths. Fails with `NOT_FOUND` if the branch or tag does not exist, and
   * for a URL with `INVALID_STATE` until it is mirrored.
   */
  @summary("Finds files in a repository")
  @get
  @route("/{repositoryId}/files/matches")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  findFiles(
    @path repositoryId: RepositoryId,

    /** Text to search for. If it is empty, the top entries come first. */
    @query query?: PathQuery = "",

    /** Branch or tag to search. By default the default branch. */
    @query ref?: GitReference,

    /** Whether to search the working files of a folder, with its untracked files. Fails with `INVALID_MESSAGE` for a URL, or with `ref`. */
    @query includeUncommitted?: boolean = false,
  ): PathMatches | Problem;
}

@route("/api/v1/folders")
@tag("Repositories")
interface Folders {
  /** Lists folders on the gateway's machine, from which the tenant may register repositories. Fails with `FORBIDDEN` for others. */
  @summary("Lists folders on the gateway's machine")
  @get
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND)
  list(
    ...PageRequest,

    /** Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders. */
    @query @minLength(1) @maxLength(4096) path?: string,
  ): FolderPage | Problem;
}

/** Repositories, their locations, consent for their programs, and labels for workers. */
@requirements("rest")
enum RepositoryRules {
  /** Registering a URL with a password, or one for SSH, fails with `INVALID_MESSAGE` and stores nothing. */
  `REST-REPOSITORY-1`,

  /** A registered repository can be read, changed and deleted. Registering its location again fails with `CONFLICT`. */
  `REST-REPOSITORY-2`,

  /** A `PATCH` of `location` moves a repository. It fails with `CONFLICT` if another repository has that location. */
  `REST-REPOSITORY-3`,

  /** Creating a session fails with `NOT_FOUND` if its `source` is not registered, and with `INVALID_MESSAGE` if it also has a `repository`. */
  `REST-SOURCE-1`,

  /**
   * A repository is trusted unless it is registered with `isTrusted` false, and a `PATCH` can change that field. A `PATCH` adds its
   * `acceptedVersions` to the earlier ones; one with `isTrusted` false removes the earlier ones.
   */
  `REST-TRUST-1`,

  /** Repositories and the agents of a tenant keep their `workerLabels`. A `PATCH` of a repository removes them only with an empty list. */
  `REST-WORKER-LABELS-1`,
}
