// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionDrafts}. */
public final class SessionDraftsService {
  private final Caller caller;

  SessionDraftsService(Caller caller) { this.caller = caller; }

  /**
   * Drafts a commit message, and the title and description of a pull request. The session's agent writes them from the diff and the
   * conversation, in the style of the repository's log. It does so outside of the conversation and without tools. Its usage is charged to
   * the caller, once for each state of the work. If it fails, the response has plain texts and a {@code problem}. Fails with {@code INVALID_STATE} if
   * the workspace is not a git repository.
   * <p>A second process of the agent answers within 90 seconds, with the same model and login, in an empty folder. It also reads the last 15
   * commit messages and the default template for pull requests. Personal files are left out. Lock files, huge files and files such as
   * {@code .env} are only named, and text that looks like a secret is removed.
   * <p><code>POST /api/v1/sessions/{sessionId}/drafts</code>. Requires {@code session:write} and {@code session:read}.
   */
  public Draft create(String sessionId, NewDraft body, CallOption... options) {
    return caller.fetch(Draft.class, new Call("POST", "/api/v1/sessions/{sessionId}/drafts", Call.Mode.SLOW, options, 200).path("sessionId", sessionId).json(body));
  }
}
