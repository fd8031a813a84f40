// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#roomTokens}. */
public final class RoomTokensService {
  private final Caller caller;

  RoomTokensService(Caller caller) { this.caller = caller; }

  /**
   * Issues a room token for a visitor. Requires {@code room:write} if the visitor may send events. The gateway stores nothing. The token is valid
   * only as long as the caller's API key or membership, and its permissions.
   * <p>The token opens nothing but its rooms, also in dev mode. Other rooms and all inboxes fail with {@code ROOM_NOT_FOUND}, and other requests
   * with {@code FORBIDDEN}. Visitors see neither the definition of a room nor the sessions of its agents. In {@code agent.failed}, they see only the
   * code {@code BUDGET_EXCEEDED} or {@code AGENT_FAILED}. Without {@code presence}, they see the number of people and the senders of events.
   * <p>To keep a connection open, send a new token of the same visitor before {@code expiresInMs} has passed: in {@code authenticate} on {@code /ws}, or in
   * {@code dialogue:authenticate} by Socket.IO. Otherwise the connection ends, and the client resumes with a new token.
   * <p>The token ends when its issuer's key is deleted or expires, when the issuer is removed or loses {@code room:manage}, and while the tenant is
   * suspended. It survives a rotation of the key. The journal does not record issued tokens. A backend that checks a room's {@code createdBy} has
   * to accept its earlier user too when it gets the key of another user.
   * <p>{@code POST /api/v1/room-tokens}. Requires {@code room:manage} and {@code room:read}.
   */
  public RoomToken create(NewRoomToken body, CallOption... options) {
    return caller.fetch(RoomToken.class, new Call("POST", "/api/v1/room-tokens", Call.Mode.PLAIN, options, 200).json(body));
  }

  /**
   * Revokes the room tokens of a visitor. Closes their connections and streams. Tokens that are issued afterwards are valid.
   * <p>{@code POST /api/v1/room-tokens/revoke}. Requires {@code room:manage}.
   */
  public void revoke(RoomTokenRevocation body, CallOption... options) {
    caller.perform(new Call("POST", "/api/v1/room-tokens/revoke", Call.Mode.KEYED, options, 204).json(body));
  }
}
