using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** The commit that a push sends. */
alias PushedCommit = {
  /** A commit of the session. */
  commit: GitObjectId;

  /** The commit of the branch at the server that may be replaced although `commit` does not contain it. */
  replaces?: GitObjectId;

  ...SkippedSteps;
};

/** Request body for pushing a commit. */
model NewPush {
  ...PushedCommit;

  /** If true, pushes to `source.head` instead of the session's own branch. Fails with `INVALID_MESSAGE` if the session has none. */
  pushBack?: boolean = false;
}

/** Result of a push. */
model PushReceipt {
  /** The commit of the request, or its signed copy. */
  commit: GitObjectId;

  /** Branch at the server that has the commit. */
  branch: string;
}

/** Request body for creating or updating the pull request of a session. */
model PullRequestProposal {
  ...PushedCommit;
  title: GithubTitle;

  /** Text in Markdown. Unchanged if it is omitted. */
  body?: GithubText;

  /** Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted. */
  base?: GitReference;

  /** Whether it is not ready for review yet. Unchanged if it is omitted. */
  draft?: boolean;
}

@route("/api/v1/sessions/{sessionId}")
@tag("Changes")
interface SessionPullRequests {
  /**
   * Pushes a commit to the session's branch at the repository's server. Fails with `CONFLICT` if the branch has commits that it does not
   * contain. The detail for `replaces` then names the commit by which the caller can confirm that they are replaced. Fails with
   * `NOT_FOUND` if the commit is not one of the session, and with `INVALID_STATE` if the server rejects it.
   *
   * Commits that `commit` has rebased onto a newer base are replaced without confirmation.
   *
   * For a folder whose user signs commits, the session's unsigned commits are first replaced by signed copies. Then the hook `pre-push` runs
   * in the session's sandbox. If either fails, so does the request, with `INVALID_STATE`.
   */
  @summary("Pushes a commit")
  @post
  @route("/push")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED,
    ErrorCode.INTEGRATION_UNAVAILABLE
  )
  push(@path sessionId: SessionId, ...SlowRequest, @body body: NewPush): {
    @body body: PushReceipt;
  } | InProgress | Problem;

  /** Returns the session's pull request with its current checks. Fails with `NOT_FOUND` if it has none. */
  @summary("Returns the pull request")
  @get
  @route("/pull-request")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED,
    ErrorCode.INTEGRATION_UNAVAILABLE
  )
  read(@path sessionId: SessionId): SessionPullRequest | Problem;

  /**
   * Pushes a commit like `POST /api/v1/sessions/{sessionId}/push`. Then updates the session's open pull request, or creates one. Fails with
   * `INVALID_STATE` if the repository has no pull requests, or if the base contains the commit. If the gateway lacks a token for the
   * remote of a folder, a detail for `/body/ownLogin` names the URL to set as `ownLogin` of the repository once the user has agreed.
   */
  @summary("Creates or updates the pull request")
  @put
  @route("/pull-request")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED,
    ErrorCode.INTEGRATION_UNAVAILABLE
  )
  propose(@path sessionId: SessionId, ...SlowRequest, @body body: PullRequestProposal): SessionPullRequest | InProgress | Problem;
}

/** Data of the journal's entries about the pull requests of sessions. Their subject is `sessions/{sessionId}`. */
@journalEntries
model PullRequestEntries {
  /** A commit was proposed in the session's pull request. */
  `pull_request.proposed`: {
    /** Number of the pull request within its repository. */
    @minValue(1)
    number: safeint;

    commit: GitObjectId;

    /** Branch with the changes. */
    head: GitReference;

    /** Branch that the changes are for. */
    base: GitReference;

    /** Whether the pull request was created, and not updated. */
    isNew: boolean;
  };
}

/** Rules for pushes and pull requests. */
@requirements("rest-v2")
enum PullRequestRules {
  /** A session that began without a repository has no pull request. Pushing or proposing a commit of it fails with `INVALID_STATE`. */
  `REST-PULL-1`,
}
