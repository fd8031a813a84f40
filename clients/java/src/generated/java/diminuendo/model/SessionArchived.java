// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A session was archived.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param session The archived session.
 */
public record SessionArchived(
    String ref,
    Session session) implements ActivityStreamEvent {
  /** Always {@code session_archived}. */
  @JsonProperty("type") public String type() { return "session_archived"; }
}
