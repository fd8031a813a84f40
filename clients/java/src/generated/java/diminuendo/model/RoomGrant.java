// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Rights of a visitor in a room, which may be private, and need not exist yet. If the room exists when the token is issued, they end with
 * its deletion: requests for a later room with the same ID fail with {@code ROOM_NOT_FOUND}. Otherwise they apply to any room with this ID.
 * @param roomId ID of a room, chosen by its creator and unique within the tenant. {@code .} and {@code ..} are not allowed.
 * @param send Names of the events that the visitor may send; {@code *} for all. Others fail with {@code FORBIDDEN}.
 * @param receive Names of the events that the visitor may receive, live or stored; {@code *} for all.
 * @param presence Whether the visitor learns who else is in the room; false by default. Optional.
 */
public record RoomGrant(
    String roomId,
    List<String> send,
    List<String> receive,
    Boolean presence) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String roomId;
    private List<String> send;
    private List<String> receive;
    private Boolean presence;

    private Builder() {}

    /** ID of a room, chosen by its creator and unique within the tenant. {@code .} and {@code ..} are not allowed. */
    public Builder roomId(String value) { this.roomId = value; return this; }
    /** Names of the events that the visitor may send; {@code *} for all. Others fail with {@code FORBIDDEN}. */
    public Builder send(List<String> value) { this.send = value; return this; }
    /** Names of the events that the visitor may receive, live or stored; {@code *} for all. */
    public Builder receive(List<String> value) { this.receive = value; return this; }
    /** Whether the visitor learns who else is in the room; false by default. Optional. */
    public Builder presence(boolean value) { this.presence = value; return this; }

    public RoomGrant build() { return new RoomGrant(Objects.requireNonNull(roomId, "roomId is required"), Objects.requireNonNull(send, "send is required"), Objects.requireNonNull(receive, "receive is required"), presence); }
  }
}
