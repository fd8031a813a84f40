// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#checkouts}. */
public final class CheckoutsService {
  private final Caller caller;

  CheckoutsService(Caller caller) { this.caller = caller; }

  /**
   * Returns the state of the repository in a session's workspace. Fails with {@code NOT_FOUND} if it has none.
   * <p><code>GET /api/v1/sessions/{sessionId}/repository</code>. Requires {@code session:read}.
   */
  public Checkout read(String sessionId, CallOption... options) {
    return caller.fetch(Checkout.class, new Call("GET", "/api/v1/sessions/{sessionId}/repository", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Pushes the latest commit of a session's workspace, and creates a pull request for it. Changes that the agent has not committed are not part
   * of it. The commit goes to the branch that is checked out if that is new at GitHub or the session has created it, and otherwise to the
   * session's branch {@code diminuendo/…}. An open pull request of that branch is updated and returned instead, unless {@code base} names another
   * base than it has. Fails with {@code INVALID_STATE} if there is nothing to push.
   * <p><code>POST /api/v1/sessions/{sessionId}/pull-request</code>. Requires {@code session:write}.
   */
  public GithubPullRequest createPullRequest(String sessionId, NewSessionPullRequest body, CallOption... options) {
    return caller.fetch(GithubPullRequest.class, new Call("POST", "/api/v1/sessions/{sessionId}/pull-request", Call.Mode.SLOW, options, 201).path("sessionId", sessionId).json(body));
  }
}
