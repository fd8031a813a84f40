// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionCommits}. */
public final class SessionCommitsService {
  private final Caller caller;

  SessionCommitsService(Caller caller) { this.caller = caller; }

  /**
   * Commits files of the workspace in the caller's name. The hooks of the repository run in the session's sandbox. Fails with {@code CONFLICT} if
   * the files differ from {@code tree}, and with {@code INVALID_STATE} if there is nothing to commit or a hook rejects it. The details then have
   * the last lines of the hook's output.
   * <p><code>POST /api/v1/sessions/{sessionId}/commits</code>. Requires {@code session:write}.
   */
  public CommitReceipt create(String sessionId, NewCommit body, CallOption... options) {
    return caller.fetch(CommitReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/commits", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Brings a commit into the folder of the session's repository. In development mode, commits are signed as for a push, and a merge runs the
   * user's hooks. Fails with {@code CONFLICT}, and changes nothing, if
   * work in the folder would be lost; each detail names a file, at most 100. Its path is {@code /body/how} if the cause is in the folder, and
   * {@code /body/commit} if the agent can remove it. A detail for {@code /body/replaces} names the commit by which the caller can confirm that a branch
   * is replaced. Fails with {@code INVALID_STATE} if the repository is not a folder.
   * <p><code>POST /api/v1/sessions/{sessionId}/deliveries</code>. Requires {@code session:write}.
   */
  public DeliveryReceipt deliver(String sessionId, NewDelivery body, CallOption... options) {
    return caller.fetch(DeliveryReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/deliveries", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }
}
