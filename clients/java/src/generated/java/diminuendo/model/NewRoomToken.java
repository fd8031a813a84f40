// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for issuing a room token.
 * @param visitorId ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation.
 * @param rooms Rooms of the visitor, each named once. They have to fit into {@code roomTokenBytes}. Requests for any other fail with {@code ROOM_NOT_FOUND}.
 * @param expiresInSeconds Time for which the token is valid, in seconds. Default: {@code 600}. Optional.
 */
public record NewRoomToken(
    String visitorId,
    List<RoomGrant> rooms,
    Long expiresInSeconds) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String visitorId;
    private List<RoomGrant> rooms;
    private Long expiresInSeconds;

    private Builder() {}

    /** ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation. */
    public Builder visitorId(String value) { this.visitorId = value; return this; }
    /** Rooms of the visitor, each named once. They have to fit into {@code roomTokenBytes}. Requests for any other fail with {@code ROOM_NOT_FOUND}. */
    public Builder rooms(List<RoomGrant> value) { this.rooms = value; return this; }
    /** Time for which the token is valid, in seconds. Default: {@code 600}. Optional. */
    public Builder expiresInSeconds(long value) { this.expiresInSeconds = value; return this; }

    public NewRoomToken build() { return new NewRoomToken(Objects.requireNonNull(visitorId, "visitorId is required"), Objects.requireNonNull(rooms, "rooms is required"), expiresInSeconds); }
  }
}
