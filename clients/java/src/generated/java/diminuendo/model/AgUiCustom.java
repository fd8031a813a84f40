// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An event of the session for which AG-UI has no type.
 * @param name Type of the event.
 * @param value The event.
 */
public record AgUiCustom(
    String name,
    DurableEvent value) implements AgUiEvent {
  /** Always {@code CUSTOM}. */
  @JsonProperty("type") public String type() { return "CUSTOM"; }
}
