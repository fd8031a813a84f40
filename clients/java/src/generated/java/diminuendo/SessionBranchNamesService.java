// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionBranchNames}. */
public final class SessionBranchNamesService {
  private final Caller caller;

  SessionBranchNamesService(Caller caller) { this.caller = caller; }

  /**
   * Renames the session's branch, in its clone and in {@code source.branch}. What was pushed or delivered before keeps its name, and pushes go to
   * the branch of an open pull request until that is merged or closed. Fails with {@code INVALID_STATE} if the session has no {@code source},
   * and while a slow change runs, such as a commit.
   * <p>A name is taken if it is that of the base, the default branch, a tag, or a branch that the session has not created, in any case of its
   * letters. This request then fails with {@code CONFLICT}, as do a push, a proposal and the delivery of a branch. The message of the detail for
   * {@code /body/freeBranch} is a name to use instead.
   * <p>A rewind keeps the new name. A fork or an imported session owns none of the branches that the original has created.
   * <p><code>PUT /api/v1/sessions/{sessionId}/branch/name</code>. Requires {@code session:write}.
   */
  public BranchName rename(String sessionId, BranchName body, CallOption... options) {
    return caller.fetch(BranchName.class, new Call("PUT", "/api/v1/sessions/{sessionId}/branch/name", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).json(body));
  }
}
