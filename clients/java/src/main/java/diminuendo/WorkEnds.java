package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The states that end a wait. A state that is newer than the SDK does not, because the spec's final states are fixed. */
record WorkEnds(String property, List<String> finalStates, List<String> needsPerson) {
  boolean areMetBy(JsonNode work, boolean untilFinal) {
    var state = work.path(property).asText();
    return finalStates.contains(state) || !untilFinal && (needsPerson.contains(state) || work.path("needsPerson").asBoolean());
  }
}
