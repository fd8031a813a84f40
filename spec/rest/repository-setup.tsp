using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/**
 * Settings by which the clones of a repository are prepared, started and tested.
 *
 * The set-up command runs in bash, or in `sh` if there is no bash. If a turn is stopped during the command, the next turn runs it again.
 * After a failure, it also runs again once somebody permits a host in that session. A session without a command gets the repository's new
 * one when its agent next starts.
 *
 * The result of a single `npm ci` or `npm install` is saved, once for each user and repository. The command runs again after a day or a
 * restart of the machine. It also runs again if a `package.json`, the lock file, an `.npmrc`, the variables of npm and Node.js, the version
 * of Node.js or the sandbox's hosts differ. Nothing is saved if the command changes the lock file, installs a local archive, or writes the
 * workspace's path into a package. Nothing is saved either in a session that is from a pull request, or has edited files or an open
 * terminal.
 *
 * `copyFiles` copies at most 1,000 files and 100 MiB, and no symlink that leaves the folder. The copies stay out of commits and
 * checkpoints.
 */
model RepositorySetup {
  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: SetupCommand;

  /** Ignored files of a folder that each new clone gets, such as `.env`. */
  copyFiles?: CopyFiles;

  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: SetupCommand;

  /**
   * Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
   * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
   */
  fixCommand?: SetupCommand;

  /** Name of the branch of each new session. By default `diminuendo/{slug}-{id}`. */
  branchPattern?: BranchPattern;

  ...RepositoryTests;
}

/**
 * Name of a branch with placeholders. `{user}` is the part of the creator's email address before the `@`, `{slug}` words of the session's
 * name or task, and `{id}` the first 8 characters of its ID.
 */
@minLength(1)
@maxLength(100)
scalar BranchPattern extends string;

/** Command for the shell. A blank one means none. */
@maxLength(4000)
scalar CommandOrBlank extends string;

/** Content of `diminuendo.json` at the top of a repository. It takes effect only after somebody has accepted it. */
@published
model RepositoryFile {
  /** Address of this schema, for editors. */
  @maxLength(2000)
  `$schema`?: string;

  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: CommandOrBlank;

  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: CommandOrBlank;

  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: CommandOrBlank;

  /** Command that updates lock files, formats code and runs generators during a landing, such as `npm install && npm run format`. */
  fixCommand?: CommandOrBlank;

  ...OmitProperties<RepositorySetup, "setupCommand" | "runCommand" | "testCommand" | "fixCommand">;
}

/** A package of a monorepo, or one of several applications in a file. */
model SetupChoice {
  /** Folder of the package, or name of the script. */
  name: string;

  /** The whole proposal for this choice. */
  settings: RepositorySetup;
}

/** Proposed settings of a repository. Nothing of them takes effect until a client saves it in the repository. */
model SetupProposal {
  /**
   * The settings of `file`, else those that the lock files and scripts suggest. If a file of another tool lacks a setting, it is the saved
   * or the suggested one.
   */
  settings: RepositorySetup;

  /** Alternatives to `settings`. */
  choices: SetupChoice[];

  /**
   * The first of `diminuendo.json`, `.conductor/settings.toml`, `conductor.json`, `paseo.json` and `.worktreeinclude` that exists.
   *
   * `diminuendo.json` replaces all settings. From Conductor, the gateway uses the set-up and run scripts and `file_include_globs`, also
   * those of `settings.local.toml`. From Paseo, it uses `worktree.setup`, the services and the script `test`. `.worktreeinclude` names the
   * files to copy, also beside the files of these two tools. Their scripts get the `CONDUCTOR_` and `PASEO_` variables for paths, names and
   * the port. In a sandbox and outside of development mode, the root path in these variables has only the copied files.
   */
  file?: string;

  /** Reason why `file` is invalid, with the line and the column if they are known. */
  problem?: string;

  /** Sentences about the parts of the files that are not used. */
  notes: string[];

  /** Identifies the settings in `file`. Send it as `reviewedSetup` when a person has accepted or dismissed the proposal. */
  hash: ContentHash;

  /**
   * Whether to ask a person: `file` differs from the saved settings and from the last review, or there is a suggestion for a repository
   * without settings that nobody has reviewed.
   */
  needsReview: boolean;

  /** Present if the repository is not trusted, and has files that start programs. Accepting them accepts none of `settings`. */
  consent?: TrustRequest;
}

/** The saved settings of a repository as a file. */
model SetupFile {
  /** Path within the repository. */
  path: string;

  /** Text of the file, a `RepositoryFile`. */
  content: string;

  /** False if the repository has no working files, or if its present file has comments or unknown fields, which would be lost. */
  isWritten: boolean;
}

@route("/api/v1/repositories/{repositoryId}/setup")
@tag("Repositories")
interface RepositorySetups {
  /**
   * Proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
   * settings that the person has seen. Fails with `NOT_FOUND` if the branch or tag does not exist, and for a URL with `INVALID_STATE` until
   * it is mirrored.
   */
  @summary("Proposes a set-up")
  @get
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  propose(
    @path repositoryId: RepositoryId,

    /**
     * Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
     * working files of a folder, or the default branch of a URL.
     */
    @query ref?: GitReference,

    /** Omits `consent` if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count. */
    @query agentType?: AgentType,
  ): SetupProposal | Problem;

  /**
   * Returns the saved settings as `diminuendo.json`, and writes that file into a folder. It is not committed. Fails with `CONFLICT` if the
   * present file is invalid, or has settings that nobody has reviewed.
   */
  @summary("Stores the set-up in a file")
  @post
  @route("/file")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT)
  store(@path repositoryId: RepositoryId, ...IdempotentRequest): SetupFile | Problem;
}

/** Proposals for the set-up of repositories. */
@requirements("rest")
enum RepositorySetupRules {
  /**
   * The settings in `diminuendo.json` are proposed with `needsReview`, and do not become those of the repository by themselves. After a
   * review, they need another one when they change.
   */
  `REST-SETUP-1`,
}
