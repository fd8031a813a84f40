// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A piece of the reasoning.
 * @param messageId ID of the message.
 * @param delta Text to append.
 */
public record AgUiReasoningMessageContent(
    String messageId,
    String delta) implements AgUiEvent {
  /** Always {@code REASONING_MESSAGE_CONTENT}. */
  @JsonProperty("type") public String type() { return "REASONING_MESSAGE_CONTENT"; }
}
