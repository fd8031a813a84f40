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
   * <p>Also fails with {@code INVALID_STATE} if a submodule is at a commit that its server lacks, or, without {@code paths}, has uncommitted changes.
   * Deliveries, pushes, pull requests and landings reject both too, the former in any new commit.
   * <p>The hooks may run for 5 minutes. Without a sandbox, they run only for an agent that can run commands anyway. In a sandbox on an
   * editor's folder, the user's global hooks run for this request, but not for the agent's commits.
   * <p>The commit continues if the caller disconnects. Meanwhile prompts are queued, and other changes such as saving a file have to be
   * retried. A restart of the gateway waits a few seconds for it. If the client then repeats the request, queued prompts may run first.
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
   * <p>If writing fails halfway or takes more than 5 minutes, the earlier files are restored. A delivery never writes through a symlink.
   * {@code apply} can be repeated after more work, and leaves the index unchanged. It fails if the session has changed a submodule.
   * <p>{@code merge} and {@code apply} follow the folder's attributes and settings for merges. Merge drivers run in the session's sandbox, and the files of
   * one that may not run conflict. No diff driver runs. For a merge commit, the hooks {@code pre-merge-commit}, {@code prepare-commit-msg} and
   * {@code commit-msg} run in the session's sandbox too. The only hook that runs in the folder is {@code post-merge}, in development
   * mode and for a session without a sandbox.
   * <p>The user's line endings and filters apply. {@code merge} and {@code apply} therefore reject work that makes {@code .gitattributes} select a filter other
   * than LFS, changes a file that a filter's command names, or changes {@code .lfsconfig} while the folder uses LFS. Deliver such work as a
   * branch, and read these files before you merge it.
   * <p><code>POST /api/v1/sessions/{sessionId}/deliveries</code>. Requires {@code session:write}.
   */
  public DeliveryReceipt deliver(String sessionId, NewDelivery body, CallOption... options) {
    return caller.fetch(DeliveryReceipt.class, new Call("POST", "/api/v1/sessions/{sessionId}/deliveries", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }
}
