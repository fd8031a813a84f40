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

/** A comment on a pull request. */
model PullRequestComment {
  /** Name of the account at the server. */
  author: string;

  /** True if the account is that of a program. Absent otherwise. */
  isBot?: boolean;

  /** Text in Markdown, without HTML comments. The middle of a very long one is omitted. */
  body: string;
}

/** A comment on lines with its replies, the text of a review, or a comment on the whole pull request. */
model PullRequestThread {
  id: FeedbackId;

  /**
   * - `new`: it waits to be sent to the agent.
   * - `sent`: the agent has received it, except for later answers of the pull request's author or through the gateway.
   * - `resolved`: somebody has resolved it, or dismissed the review.
   * - `note`: it is sent only on request. That applies to an approval, a general comment of a bot, an answer of the pull request's author
   *   or through the gateway, and comments before an approval, unless their writer still requests changes.
   */
  status: "new" | "sent" | "resolved" | "note";

  /** Result of the review whose text this is. Absent for other threads. */
  review?: "approved" | "changesRequested";

  /** File that it is about. Absent if it is about the whole pull request. */
  path?: string;

  /** Last line that it is about: in the newest commit of the pull request if the gateway finds it there, else as the server reports it. */
  @minValue(1)
  line?: safeint;

  /** First line of a range. */
  @minValue(1)
  startLine?: safeint;

  /** Version of the file that the lines are counted in: `old` is that of the base. Present with `line`. */
  side?: "old" | "new";

  /** Start of the text that `line` had when the thread began. Absent if it is unknown. */
  quote?: string;

  /** True if the line has changed since. Absent otherwise. */
  outdated?: boolean;

  /** True if it is open, and the gateway can resolve it. Absent otherwise. */
  canResolve?: boolean;

  /** Page of the thread. */
  url?: string;

  /** The comments, oldest first. */
  comments: PullRequestComment[];
}

/** A failed check of a pull request. */
model FailedCheck {
  id: FeedbackId;

  /** Name of the check. */
  name: string;

  /** Whether the agent has received it. */
  status: "new" | "sent";

  /** Page with the details. */
  url?: string;

  /**
   * Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
   * removed. Absent if the gateway can read none of these.
   */
  log?: string;
}

/**
 * Reviewers' comments and failed checks of a pull request. Other people have written all their texts.
 *
 * Comments that the token cannot read are left out. A reviewer's reply makes a thread new again.
 */
model PullRequestFeedback {
  /** The threads, including resolved ones. */
  threads: PullRequestThread[];

  /** Failed checks of the newest commit. At most 10 have a `log`. */
  checks: FailedCheck[];
}

/** Request body for sending feedback to the agent. */
model FeedbackSelection {
  /** Threads and checks to send, whatever their status. By default those that are `new`. */
  @minItems(1)
  @maxItems(1000)
  ids?: FeedbackId[];
}

/** Request body for merging the pull request of a session. */
model PullRequestMerge {
  /** The commit that the caller has reviewed, which must be the newest of the pull request. */
  commit: GitObjectId;

  /** One of `merge.methods` of the pull request; by default the first. */
  method?: MergeMethod;

  /**
   * If true and the server does not allow the merge yet, turns on its automatic merge. That requires `merge.autoMerge`. The next push of
   * the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with `CONFLICT` if it stays on.
   * Removing the member does not: their approval of the commit stands, as in a merge queue.
   */
  auto?: boolean = false;
}

/** Request body for replying to a thread. It needs `body`, `resolve` or both. */
model ThreadReply {
  threadId: FeedbackId;

  /** Text in Markdown. A reply to a comment on the whole pull request may become a separate comment. */
  body?: GithubText;

  /** If true, also resolves the thread, which must have `canResolve`. */
  resolve?: boolean = false;
}

/** Name of an account at the server of a repository, or `ORGANIZATION/TEAM`. */
@pattern("^[^\\s/]+(/[^\\s/]+)?$")
@maxLength(255)
scalar ReviewerName extends string;

/** Request body for requesting a review. */
model ReviewerSelection {
  /** People and teams to ask. Somebody who has reviewed already is asked again. */
  @minItems(1)
  @maxItems(15)
  reviewers: ReviewerName[];
}

/** Name of a check of a pull request. */
@maxLength(1000)
scalar CheckName extends string;

/** Request body for running checks again. */
model CheckSelection {
  /** Names of the checks. By default all that have `canRerun`. */
  @minItems(1)
  @maxItems(1000)
  names?: CheckName[];
}

@route("/api/v1/sessions/{sessionId}")
@tag("Changes")
interface SessionPullRequests {
  /**
   * Pushes a commit to the session's branch at the repository's server. Fails with `CONFLICT` if the branch has commits that it does not
   * contain. The detail for `replaces` then names the commit by which the caller can confirm that they are replaced. Fails with
   * `NOT_FOUND` if the commit is not one of the session, and with `INVALID_STATE` if the push fails. A detail then has the path
   * `/body/connection` if the server cannot be reached, `/body/login` if it denies access, or `/body/serverRules` if it rejects the push.
   *
   * Commits that `commit` has rebased onto a newer base are replaced without confirmation, except with `pushBack`. If the branch has
   * a pull request whose automatic merge is on, the gateway first turns that off.
   *
   * For a folder whose user signs commits, the session's unsigned commits are first replaced by signed copies. Then the hook `pre-push` runs
   * in the session's sandbox. If either fails, so does the request, with `INVALID_STATE`.
   *
   * Unsigned commits from other sources fail such a push. Signing runs outside of the sandbox, with no program from the repository's files.
   *
   * A folder pushes to the remote that `branch.BASE.pushRemote` or `remote.pushDefault` names. Otherwise it pushes to the remote that the
   * base tracks, or to `origin` if that is `upstream` or there is none. A remote's `pushurl` applies. Files in Git LFS are uploaded first,
   * and the push fails if `.lfsconfig` names a separate server.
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

  /**
   * Returns the session's pull request with its current checks. That can also be one that was opened elsewhere for the session's branch, or
   * the one that the session began from. Fails with `NOT_FOUND` if it has none.
   *
   * The gateway also polls it: every 10 seconds at first, and every 10 minutes in a session that has long been idle. Polling stops after a
   * week without activity or when the session is archived, and this request resumes it. All sessions that share a token wait for its rate
   * limit.
   */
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
   *
   * If a folder pushes to a fork, the pull request opens in the default repository of `gh` or `glab`. Without one, it opens at the first of
   * the remotes `upstream`, `github`, `gitlab` and `origin`. The session then keeps both places. At GitLab, lines such as `/approve` in a
   * description or a reply are indented, so that they do not run as quick actions.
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

  /** Returns the comments and failed checks of the session's pull request. Fails with `NOT_FOUND` if it has none. */
  @summary("Returns comments and failed checks")
  @get
  @route("/pull-request/feedback")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  feedback(@path sessionId: SessionId): PullRequestFeedback | Problem;

  /**
   * Runs a turn that quotes comments and failed checks as the text of other people. It is queued if a turn is running. Feedback that does not
   * fit into one prompt stays `new`. Fails with `INVALID_STATE` if there is nothing to send, and with `CONFLICT` if an item of `ids` has
   * changed: read the feedback again.
   */
  @summary("Sends feedback to the agent")
  @post
  @route("/pull-request/feedback")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT, ErrorCode.QUEUE_FULL, ErrorCode.INSUFFICIENT_CREDITS,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  sendFeedback(@path sessionId: SessionId, ...SlowRequest, @body body: FeedbackSelection): {
    @body body: TurnReceipt;
  } | InProgress | Problem;

  /**
   * Merges the session's pull request at its server, or adds it to the merge queue. Requires `credential:manage`, because the token then
   * writes to a branch that sessions cannot push to. Succeeds without a change if the commit is merged or queued already.
   *
   * Fails with `CONFLICT` and a detail for `/body/commit` if the pull request has another commit, and with `INVALID_STATE` if it is closed or
   * the server does not allow the merge; `merge.blocker` of the session's pull request then has the reason, if the server's API shows it.
   *
   * The gateway reads the result back. If the server does not show it within about 15 seconds of its response, the request fails with
   * `INVALID_STATE`. The server may still merge, which `pull_request.updated` then reports.
   */
  @summary("Merges the pull request")
  @post
  @route("/pull-request/merge")
  @permission(Permission.sessionWrite, Permission.credentialManage)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  merge(@path sessionId: SessionId, ...SlowRequest, @body body: PullRequestMerge): {
    @body body: SessionPullRequest;
  } | InProgress | Problem;

  /**
   * Turns off the automatic merge of the session's pull request at its server. Succeeds without a change if it is off. Fails with
   * `INVALID_STATE` if the pull request is not open.
   */
  @summary("Turns off the automatic merge")
  @delete
  @route("/pull-request/auto-merge")
  @permission(Permission.sessionWrite, Permission.credentialManage)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  cancelAutoMerge(@path sessionId: SessionId, ...IdempotentRequest): SessionPullRequest | Problem;

  /**
   * Replies to a thread of the session's pull request, resolves it, or does both. At the server, the author is the account of the token.
   * Fails with `CONFLICT` if the thread has changed: read the feedback again. Fails with `INVALID_STATE` if it cannot be resolved, or if
   * the server does not show the result. The thread is resolved first, so the same request can be repeated if the reply fails.
   */
  @summary("Replies to a thread, or resolves it")
  @post
  @route("/pull-request/replies")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  reply(@path sessionId: SessionId, ...SlowRequest, @body body: ThreadReply): {
    @body body: SessionPullRequest;
  } | InProgress | Problem;

  /**
   * Asks people to review the session's pull request. Fails with `INVALID_STATE` if it is not open, or if the server does not add one
   * of the reviewers.
   *
   * At GitLab, only users can be asked, and no groups.
   */
  @summary("Requests a review")
  @post
  @route("/pull-request/review-requests")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  requestReview(@path sessionId: SessionId, ...SlowRequest, @body body: ReviewerSelection): {
    @body body: SessionPullRequest;
  } | InProgress | Problem;

  /**
   * Runs failed or cancelled checks of the session's pull request again. Fails with `INVALID_STATE` if a named check lacks `canRerun`,
   * if no check has it, if the pull request is not open, or if the server does not show the new run.
   */
  @summary("Runs checks again")
  @post
  @route("/pull-request/reruns")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  rerunChecks(@path sessionId: SessionId, ...SlowRequest, @body body: CheckSelection): {
    @body body: SessionPullRequest;
  } | InProgress | Problem;

  /**
   * Deletes the branch of the session's merged pull request at its server. Succeeds without a change if it is deleted already. Fails with
   * `INVALID_STATE` if the pull request is not merged or the branch is not the session's, and with `CONFLICT` if the branch has newer commits
   * or another open pull request.
   */
  @summary("Deletes the merged branch")
  @delete
  @route("/pull-request/branch")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT,
    ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  deleteBranch(@path sessionId: SessionId, ...IdempotentRequest): SessionPullRequest | Problem;
}

alias OfPullRequest = {
  /** Number of the pull request within its repository. */
  @minValue(1)
  number: safeint;
};

/** Data of the journal's entries about the pull requests of sessions. Their subject is `sessions/{sessionId}`. */
@journalEntries
model PullRequestEntries {
  /** A commit was proposed in the session's pull request. */
  `pull_request.proposed`: {
    ...OfPullRequest;

    commit: GitObjectId;

    /** Branch with the changes. */
    head: GitReference;

    /** Branch that the changes are for. */
    base: GitReference;

    /** Whether the pull request was created, and not updated. */
    isNew: boolean;
  };

  /** A member has asked the server to merge a commit, at once or later. A further entry follows only if the server confirms that in time. */
  `pull_request.merge_requested`: {
    ...OfPullRequest;

    commit: GitObjectId;
  };

  /** A member has merged the session's pull request, or added it to a merge queue. */
  `pull_request.merged`: {
    ...OfPullRequest;

    commit: GitObjectId;

    /** Branch that the changes are for. */
    base: GitReference;

    method: MergeMethod;

    /** Whether the server merges it later. */
    isQueued: boolean;
  };

  /** A member has turned on the automatic merge of the session's pull request. */
  `pull_request.auto_merge_enabled`: {
    ...OfPullRequest;

    commit: GitObjectId;

    /** Branch that the changes are for. */
    base: GitReference;

    method: MergeMethod;
  };

  /** A member has turned off the automatic merge, or the gateway has done so for a push, a rewind or the removal of a member. */
  `pull_request.auto_merge_cancelled`: {
    ...OfPullRequest;
  };

  /** The gateway has found a pull request of the session that was opened elsewhere. */
  `pull_request.found`: {
    ...OfPullRequest;
  };

  /** A member has replied to a thread of the session's pull request. */
  `pull_request.replied`: {
    ...OfPullRequest;

    threadId: FeedbackId;
  };

  /** A member has resolved a thread of the session's pull request. */
  `pull_request.thread_resolved`: {
    ...OfPullRequest;

    threadId: FeedbackId;
  };

  /** A member has requested a review of the session's pull request. */
  `pull_request.review_requested`: {
    ...OfPullRequest;

    /** People and teams that were asked. */
    @maxItems(15)
    reviewers: ReviewerName[];
  };

  /** A member has run checks of the session's pull request again. */
  `pull_request.checks_restarted`: {
    ...OfPullRequest;

    commit: GitObjectId;

    /** Number of the checks. */
    checks: Count;
  };

  /** A member has deleted the branch of the session's merged pull request. */
  `pull_request.branch_deleted`: {
    ...OfPullRequest;

    commit: GitObjectId;

    /** The deleted branch. */
    head: GitReference;
  };
}

/** Rules for pushes and pull requests, their feedback and their merge. */
@requirements("rest")
enum PullRequestRules {
  /** A session that began without a repository has no pull request. Pushing or proposing a commit of it fails with `INVALID_STATE`. */
  `REST-PULL-1`,

  /** For a session without a pull request, reading its feedback, sending it and merging fail with `NOT_FOUND`. */
  `REST-PULL-2`,

  /**
   * For a session without a pull request, replying to a thread, requesting a review, running checks again, turning off the automatic merge
   * and deleting the branch fail with `NOT_FOUND`.
   */
  `REST-PULL-3`,
}
