// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * All events that the client has missed in a room were sent. Later ones are live.
 * @param roomId ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 * @param seq The client has everything up to this sequence number. Pass it, or that of a later event, as {@code afterSeq} to resume.
 */
public record RoomSynced(
    String roomId,
    long seq) implements RoomStreamEvent {
  /** Always {@code room_synced}. */
  @JsonProperty("type") public String type() { return "room_synced"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String roomId;
    private long seq;

    private Builder() {}

    /**
     * ID of a room, or {@code inbox:} and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
     * members send events of any name to it without joining. It stores the last 100.
     */
    public Builder roomId(String value) { this.roomId = value; return this; }
    /** The client has everything up to this sequence number. Pass it, or that of a later event, as {@code afterSeq} to resume. */
    public Builder seq(long value) { this.seq = value; return this; }

    public RoomSynced build() { return new RoomSynced(roomId, seq); }
  }
}
