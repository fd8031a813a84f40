package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Selects the events of a turn from those of its session. */
final class TurnSource implements EventStream.Source {
  private static final List<String> ENDS = List.of("turn_complete", "turn_stopped", "turn_error");

  private final EventStream.Source session;
  private final String turnId;
  private boolean isOver;

  TurnSource(EventStream.Source session, String turnId) {
    this.session = session;
    this.turnId = turnId;
  }

  @Override
  public JsonNode next() {
    while (!isOver) {
      var event = session.next();
      if (event == null) {
        throw new TurnLostException("The session was deleted during the turn.");
      }
      var type = event.path("type").asText();
      if (type.equals("state_snapshot") && event.path("resume").asText().equals("reset")) {
        throw new TurnLostException("The log of the session was replaced during the turn.");
      }
      if (turnId.equals(event.path("turnId").textValue())) {
        isOver = ENDS.contains(type);
        return event;
      }
    }
    return null;
  }

  @Override
  public void close() {
    session.close();
  }
}
