// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionPullRequests}. */
public final class SessionPullRequestsService {
  private final Caller caller;

  SessionPullRequestsService(Caller caller) { this.caller = caller; }

  /**
   * Pushes a commit to the session's branch at the repository's server. Fails with {@code CONFLICT} if the branch has commits that it does not
   * contain. The detail for {@code replaces} then names the commit by which the caller can confirm that they are replaced. Fails with
   * {@code NOT_FOUND} if the commit is not one of the session, and with {@code INVALID_STATE} if the push fails. A detail then has the path
   * {@code /body/connection} if the server cannot be reached, {@code /body/login} if it denies access, or {@code /body/serverRules} if it rejects the push.
   * <p>Commits that {@code commit} has rebased onto a newer base are replaced without confirmation, except with {@code pushBack}. If the branch has
   * a pull request whose automatic merge is on, the gateway first turns that off.
   * <p>For a folder whose user signs commits, the session's unsigned commits are first replaced by signed copies. Then the hook {@code pre-push} runs
   * in the session's sandbox. If either fails, so does the request, with {@code INVALID_STATE}.
   * <p>Unsigned commits from other sources fail such a push. Signing runs outside of the sandbox, with no program from the repository's files.
   * <p>A folder pushes to the remote that {@code branch.BASE.pushRemote} or {@code remote.pushDefault} names. Otherwise it pushes to the remote that the
   * base tracks, or to {@code origin} if that is {@code upstream} or there is none. A remote's {@code pushurl} applies. Files in Git LFS are uploaded first,
   * and the push fails if {@code .lfsconfig} names a separate server.
   * <p><code>POST /api/v1/sessions/{sessionId}/push</code>. Requires {@code session:write}.
   */
  public PushReceipt push(String sessionId, NewPush body, CallOption... options) {
    return caller.fetch(PushReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/push", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Returns the session's pull request with its current checks. That can also be one that was opened elsewhere for the session's branch, or
   * the one that the session began from. Fails with {@code NOT_FOUND} if it has none.
   * <p>The gateway also polls it: every 10 seconds at first, and every 10 minutes in a session that has long been idle. Polling stops after a
   * week without activity or when the session is archived, and this request resumes it. All sessions that share a token wait for its rate
   * limit.
   * <p><code>GET /api/v1/sessions/{sessionId}/pull-request</code>. Requires {@code session:read}.
   */
  public SessionPullRequest read(String sessionId, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("GET", "/api/v1/sessions/{sessionId}/pull-request", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Pushes a commit like <code>POST /api/v1/sessions/{sessionId}/push</code>. Then updates the session's open pull request, or creates one. Fails with
   * {@code INVALID_STATE} if the repository has no pull requests, or if the base contains the commit. If the gateway lacks a token for the
   * remote of a folder, a detail for {@code /body/ownLogin} names the URL to set as {@code ownLogin} of the repository once the user has agreed.
   * <p>If a folder pushes to a fork, the pull request opens in the default repository of {@code gh} or {@code glab}. Without one, it opens at the first of
   * the remotes {@code upstream}, {@code github}, {@code gitlab} and {@code origin}. The session then keeps both places. At GitLab, lines such as {@code /approve} in a
   * description or a reply are indented, so that they do not run as quick actions.
   * <p><code>PUT /api/v1/sessions/{sessionId}/pull-request</code>. Requires {@code session:write}.
   */
  public SessionPullRequest propose(String sessionId, PullRequestProposal body, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("PUT", "/api/v1/sessions/{sessionId}/pull-request", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Returns the comments and failed checks of the session's pull request. Fails with {@code NOT_FOUND} if it has none.
   * <p><code>GET /api/v1/sessions/{sessionId}/pull-request/feedback</code>. Requires {@code session:read}.
   */
  public PullRequestFeedback feedback(String sessionId, CallOption... options) {
    return caller.fetch(PullRequestFeedback.class, new Call("GET", "/api/v1/sessions/{sessionId}/pull-request/feedback", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Runs a turn that quotes comments and failed checks as the text of other people. It is queued if a turn is running. Feedback that does not
   * fit into one prompt stays {@code new}. Fails with {@code INVALID_STATE} if there is nothing to send, and with {@code CONFLICT} if an item of {@code ids} has
   * changed: read the feedback again.
   * <p><code>POST /api/v1/sessions/{sessionId}/pull-request/feedback</code>. Requires {@code session:write}.
   */
  public TurnReceipt sendFeedback(String sessionId, FeedbackSelection body, CallOption... options) {
    return caller.fetch(TurnReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/pull-request/feedback", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Merges the session's pull request at its server, or adds it to the merge queue. Requires {@code credential:manage}, because the token then
   * writes to a branch that sessions cannot push to. Succeeds without a change if the commit is merged or queued already.
   * <p>Fails with {@code CONFLICT} and a detail for {@code /body/commit} if the pull request has another commit, and with {@code INVALID_STATE} if it is closed or
   * the server does not allow the merge; {@code merge.blocker} of the session's pull request then has the reason, if the server's API shows it.
   * <p>The gateway reads the result back. If the server does not show it within about 15 seconds of its response, the request fails with
   * {@code INVALID_STATE}. The server may still merge, which {@code pull_request.updated} then reports.
   * <p><code>POST /api/v1/sessions/{sessionId}/pull-request/merge</code>. Requires {@code session:write} and {@code credential:manage}.
   */
  public SessionPullRequest merge(String sessionId, PullRequestMerge body, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("POST", "/api/v1/sessions/{sessionId}/pull-request/merge", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Turns off the automatic merge of the session's pull request at its server. Succeeds without a change if it is off. Fails with
   * {@code INVALID_STATE} if the pull request is not open.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/pull-request/auto-merge</code>. Requires {@code session:write} and {@code credential:manage}.
   */
  public SessionPullRequest cancelAutoMerge(String sessionId, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("DELETE", "/api/v1/sessions/{sessionId}/pull-request/auto-merge", Call.Mode.KEYED, options, 200).path("sessionId", sessionId));
  }

  /**
   * Replies to a thread of the session's pull request, resolves it, or does both. At the server, the author is the account of the token.
   * Fails with {@code CONFLICT} if the thread has changed: read the feedback again. Fails with {@code INVALID_STATE} if it cannot be resolved, or if
   * the server does not show the result. The thread is resolved first, so the same request can be repeated if the reply fails.
   * <p><code>POST /api/v1/sessions/{sessionId}/pull-request/replies</code>. Requires {@code session:write}.
   */
  public SessionPullRequest reply(String sessionId, ThreadReply body, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("POST", "/api/v1/sessions/{sessionId}/pull-request/replies", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Asks people to review the session's pull request. Fails with {@code INVALID_STATE} if it is not open, or if the server does not add one
   * of the reviewers.
   * <p>At GitLab, only users can be asked, and no groups.
   * <p><code>POST /api/v1/sessions/{sessionId}/pull-request/review-requests</code>. Requires {@code session:write}.
   */
  public SessionPullRequest requestReview(String sessionId, ReviewerSelection body, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("POST", "/api/v1/sessions/{sessionId}/pull-request/review-requests", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Runs failed or cancelled checks of the session's pull request again. Fails with {@code INVALID_STATE} if a named check lacks {@code canRerun},
   * if no check has it, if the pull request is not open, or if the server does not show the new run.
   * <p><code>POST /api/v1/sessions/{sessionId}/pull-request/reruns</code>. Requires {@code session:write}.
   */
  public SessionPullRequest rerunChecks(String sessionId, CheckSelection body, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("POST", "/api/v1/sessions/{sessionId}/pull-request/reruns", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Deletes the branch of the session's merged pull request at its server. Succeeds without a change if it is deleted already. Fails with
   * {@code INVALID_STATE} if the pull request is not merged or the branch is not the session's, and with {@code CONFLICT} if the branch has newer commits
   * or another open pull request.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/pull-request/branch</code>. Requires {@code session:write}.
   */
  public SessionPullRequest deleteBranch(String sessionId, CallOption... options) {
    return caller.fetch(SessionPullRequest.class, new Call("DELETE", "/api/v1/sessions/{sessionId}/pull-request/branch", Call.Mode.KEYED, options, 200).path("sessionId", sessionId));
  }
}
