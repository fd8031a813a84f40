using Protocol;

namespace Diminuendo;

/** A file of a repository by which an agent or git would start programs, skip questions or use another model. */
model ProgramFile {
  /** Path within the repository. */
  path: string;

  /** Its settings or its lines, as plain text. For a pull request, those that it adds begin with `+`, and those that it removes with `-`. */
  @maxItems(30)
  lines: string[];

  /** True if the file has more or longer lines than `lines` shows. */
  isShortened?: boolean;
}

/** Versions of a pull request's settings or code. */
@maxItems(100)
model AcceptedVersions is ContentHash[];

/**
 * The parts of a repository that stay unused until somebody accepts them. To accept, update the repository with `acceptance`.
 *
 * Without consent, the first turn has an `agent.notice` with the code `LEFT_OUT`, whose `consent` is such a request. The gateway keeps the
 * files out of the working tree with a sparse checkout.
 *
 * A pull request gets the settings of its base, or those of the default branch if the gateway cannot ask the server for the base. In a
 * fork's pull request, `package.json` keeps the base's version if the base's hooks or MCP servers use npm, and likewise for `make` and
 * `uv`. A symlink in the place of a folder of settings stays out even after the rest was accepted.
 */
model TrustRequest {
  repositoryId: RepositoryId;

  /** The most important files: settings first, then the scripts that they run. */
  @maxItems(50)
  files: ProgramFile[];

  /** Number of further files. */
  moreFiles: Count;

  /** Saved commands of the repository that would run the code of a fork's pull request without a sandbox. */
  commands: string[];

  /** Fields for the `PATCH` of the repository. Running agents use the accepted files from their next turn. */
  acceptance: {
    /** Present if the request is about the repository's own branches. */
    isTrusted?: boolean;

    /** Present if the request is about a pull request. */
    acceptedVersions?: AcceptedVersions;
  };
}
