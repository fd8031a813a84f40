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
    caller.perform(new Call("POST", "/api/v1/room-tokens/revoke", Call.Mode.PLAIN, options, 204).json(body));
  }
}
