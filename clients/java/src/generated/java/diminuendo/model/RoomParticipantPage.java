// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of the people and agents in a room, sorted by ID.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param size Number of people in the room. Agents do not count.
 * @param agents State of all agents of the room. Absent if it has none. Optional.
 */
public record RoomParticipantPage(
    List<RoomParticipant> items,
    @JsonInclude String nextCursor,
    long size,
    List<RoomAgentState> agents) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<RoomParticipant> items;
    private String nextCursor;
    private long size;
    private List<RoomAgentState> agents;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<RoomParticipant> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Number of people in the room. Agents do not count. */
    public Builder size(long value) { this.size = value; return this; }
    /** State of all agents of the room. Absent if it has none. Optional. */
    public Builder agents(List<RoomAgentState> value) { this.agents = value; return this; }

    public RoomParticipantPage build() { return new RoomParticipantPage(items, nextCursor, size, agents); }
  }
}
