// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;

/**
 * A variant that is newer than this SDK. It is sent back unchanged.
 * @param json The whole value.
 */
public record Unknown(JsonNode json) implements AuditStreamEvent, JournalStreamEvent, Attachment, ToolContent, DurableEvent, PendingRequest, SessionStreamEvent, ActivityStreamEvent, AgUiEvent, RoomStreamEvent, AutomationStep, AutomationTrigger {
  @JsonValue @Override public JsonNode json() { return json; }

  /** Name of the variant; empty if it has none. */
  public String type() { return json.path("type").asText(); }

  /** Position in the log; 0 if it has none. */
  public long seq() { return json.path("seq").asLong(); }
}
