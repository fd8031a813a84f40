// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * Result of a tool call.
 * @param messageId ID of the message.
 * @param toolCallId ID of the tool call, unique in the thread.
 * @param content Output of the tool, or its error.
 * @param metadata Has {@code failed: true} if the tool has failed. Optional.
 */
public record AgUiToolCallResult(
    String messageId,
    String toolCallId,
    String content,
    Map<String, Object> metadata) implements AgUiEvent {
  /** Always {@code TOOL_CALL_RESULT}. */
  @JsonProperty("type") public String type() { return "TOOL_CALL_RESULT"; }

  /** Always {@code tool}. */
  @JsonProperty("role") public String role() { return "tool"; }
}
