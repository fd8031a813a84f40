// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of the events of a room.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param lastSeq Sequence number of the last event of the room; 0 if there is none.
 * @param epoch Epoch of the room's log.
 */
public record RoomEventPage(
    List<RoomEvent> items,
    @JsonInclude String nextCursor,
    long lastSeq,
    String epoch) {}
