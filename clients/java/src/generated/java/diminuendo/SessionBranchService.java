// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionBranch}. */
public final class SessionBranchService {
  private final Caller caller;

  SessionBranchService(Caller caller) { this.caller = caller; }

  /**
   * Returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch.
   * <p><code>GET /api/v1/sessions/{sessionId}/branch</code>. Requires {@code session:read}.
   */
  public BranchState read(String sessionId, SessionBranchReadParams params, CallOption... options) {
    return caller.fetch(BranchState.class, new Call("GET", "/api/v1/sessions/{sessionId}/branch", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).query("fetch", params.fetch()).query("takeCheckpoint", params.takeCheckpoint()));
  }

  /**
   * Returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch.
   * <p><code>GET /api/v1/sessions/{sessionId}/branch</code>. Requires {@code session:read}.
   */
  public BranchState read(String sessionId, CallOption... options) {
    return caller.fetch(BranchState.class, new Call("GET", "/api/v1/sessions/{sessionId}/branch", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Fetches, and updates a session's branch by a merge or a rebase. Uncommitted changes stay uncommitted. In development mode, it runs the
   * user's hooks and signs the commits. Fails with {@code INVALID_STATE} if the branch does not exist or has no commit in common with the
   * session. A detail for {@code /body/action} means that an operation is unfinished, or cannot be continued or aborted. Fails with {@code CONFLICT} if
   * files change meanwhile.
   * <p>The agent has to do the update if an ignored or personal file is at risk, and has to download the submodules and LFS files that a
   * new clone would lack too. The update stops if settings for agents conflict while they can lack consent. Resolve such a conflict in your
   * own checkout.
   * <p><code>POST /api/v1/sessions/{sessionId}/branch/updates</code>. Requires {@code session:write}.
   */
  public BranchUpdateReceipt update(String sessionId, NewBranchUpdate body, CallOption... options) {
    return caller.fetch(BranchUpdateReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/branch/updates", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }
}
