package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** The point from which a stream resumes. That of the activity stays empty: it starts with the current state. */
final class Position {
  String id;
  String epoch;
  boolean isOver;

  /** Number of the last event that was delivered or is not needed. */
  private long last;
  /** True if the numbers have no gaps. Rooms and the journal filter their events. */
  private boolean isSession;

  /**
   * Moves past an event, also one of an unknown type. Returns whether it is new.
   *
   * @throws IOException if an event is missing before it
   */
  boolean advance(String eventId, JsonNode event) throws IOException {
    long seq = event.path("seq").asLong();
    if (event.has("specversion")) {
      return advanceTo(event.path("sequence").asLong(), eventId);
    }
    if (seq > 0 && event.has("ts") && epoch != null) {
      requireReached(seq - 1);
      return advanceTo(seq, Long.toString(seq));
    }
    switch (event.path("type").asText()) {
      case "state_snapshot" -> {
        epoch = event.path("epoch").asText();
        isSession = true;
        moveTo(event.path("replayFrom").asLong() - 1);
      }
      case "room_joined" -> {
        epoch = event.path("epoch").asText();
        var resume = event.path("resume").asText();
        if (!resume.equals("continued")) {
          moveTo(resume.equals("live") ? event.path("lastSeq").asLong() : 0);
        }
      }
      case "session_synced" -> requireReached(seq);
      case "room_synced" -> moveTo(Math.max(last, seq));
      case "session_deleted" -> isOver = isSession;
      case "room_deleted" -> isOver = true;
      default -> { }
    }
    return true;
  }

  private boolean advanceTo(long number, String eventId) {
    if (number <= last) {
      return false;
    }
    last = number;
    id = eventId;
    return true;
  }

  private void moveTo(long seq) {
    last = seq;
    id = Long.toString(seq);
  }

  private void requireReached(long seq) throws IOException {
    if (isSession && seq > last) {
      throw new IOException("The event stream has skipped an event.");
    }
  }
}
