// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Position of an event that was sent to a room.
 * @param seq Sequence number of the event in the log of the room.
 * @param epoch Epoch of the room's log.
 * @param ts Time of the event.
 * @param duplicate True if the {@code clientEventId} was used before. No new event was sent; {@code seq} names the earlier one.
 */
public record SentRoomEvent(
    long seq,
    String epoch,
    long ts,
    boolean duplicate) {}
