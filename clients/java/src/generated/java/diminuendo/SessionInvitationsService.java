// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionInvitations}. */
public final class SessionInvitationsService {
  private final Caller caller;

  SessionInvitationsService(Caller caller) { this.caller = caller; }

  /**
   * Invites a member of the tenant to a session. While it is private, they can do in it what their role permits. Has no effect if they are
   * invited already. Requires {@code session:manage} for a session of another user. Fails with {@code CONFLICT} if {@code members} is full. The member
   * also sees the attempts of the session's comparisons. For an attempt, fails with {@code INVALID_STATE} if they cannot see its {@code attemptOf}.
   * <p><code>PUT /api/v1/sessions/{sessionId}/members/{userId}</code>. Requires {@code session:write}.
   */
  public Session invite(String sessionId, String userId, CallOption... options) {
    return caller.fetch(Session.class, new Call("PUT", "/api/v1/sessions/{sessionId}/members/{userId}", Call.Mode.KEYED, options, 200).path("sessionId", sessionId).path("userId", userId));
  }

  /**
   * Removes a user from the {@code members} of a session. In a private session, their connections receive {@code session_deleted}, and their streams,
   * terminals and previews end. Everybody can remove themselves; removing others requires the same permissions as inviting them.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/members/{userId}</code>. Requires {@code session:read}.
   */
  public void uninvite(String sessionId, String userId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sessions/{sessionId}/members/{userId}", Call.Mode.KEYED, options, 204).path("sessionId", sessionId).path("userId", userId));
  }
}
