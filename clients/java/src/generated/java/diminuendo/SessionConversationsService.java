// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionConversations}. */
public final class SessionConversationsService {
  private final Caller caller;

  SessionConversationsService(Caller caller) { this.caller = caller; }

  /**
   * Starts a new conversation on the same files. The agent then knows none of the earlier turns, which remain in the history. Workspace,
   * branch, terminals and pull request stay. Fails with {@code TURN_IN_PROGRESS} while a turn is running or queued. Another agent fails with
   * {@code INVALID_MESSAGE} if it cannot use an MCP server of the session, and with {@code CONFLICT} if the session would lose its sandbox, if running
   * terminals have other rules than its sandbox, or if it cannot work in the folder of a session that works in place. An agent without a
   * price fails with {@code INVALID_MESSAGE} while the session has an open landing with {@code maxCost}.
   * <p><code>POST /api/v1/sessions/{sessionId}/conversations</code>. Requires {@code session:write}.
   */
  public ConversationReference start(String sessionId, NewConversation body, CallOption... options) {
    return caller.fetch(ConversationReference.class, new Call("POST", "/api/v1/sessions/{sessionId}/conversations", Call.Mode.KEYED, options, 202).path("sessionId", sessionId).json(body));
  }

  /**
   * Drafts a summary of the current conversation, for the start of the next one. The session's agent writes it outside of the conversation
   * and without tools. Its usage is charged to the caller. If it fails, the response has a plain summary and a {@code problem}.
   * <p>The agent reads the latest 96 KiB of the conversation. A plain summary has excerpts of the last ten messages.
   * <p><code>POST /api/v1/sessions/{sessionId}/conversations/summary</code>. Requires {@code session:write} and {@code session:read}.
   */
  public SummaryDraft summarize(String sessionId, CallOption... options) {
    return caller.fetch(SummaryDraft.class, new Call("POST", "/api/v1/sessions/{sessionId}/conversations/summary", Call.Mode.SLOW, options, 200).path("sessionId", sessionId));
  }
}
