// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A person in a room, counted once whatever the number of connections, or an agent of the room.
 * @param userId ID of the user, or {@code agent:} and an agent type.
 */
public record RoomParticipant(
    String userId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;

    private Builder() {}

    /** ID of the user, or {@code agent:} and an agent type. */
    public Builder userId(String value) { this.userId = value; return this; }

    public RoomParticipant build() { return new RoomParticipant(userId); }
  }
}
