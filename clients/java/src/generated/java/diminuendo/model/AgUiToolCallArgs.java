// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Input of a tool call.
 * @param toolCallId ID of the tool call, unique in the thread.
 * @param delta The whole input, as JSON.
 */
public record AgUiToolCallArgs(
    String toolCallId,
    String delta) implements AgUiEvent {
  /** Always {@code TOOL_CALL_ARGS}. */
  @JsonProperty("type") public String type() { return "TOOL_CALL_ARGS"; }
}
