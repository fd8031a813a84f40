// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A piece of a message.
 * @param messageId ID of the message.
 * @param delta Text to append.
 */
public record AgUiTextMessageContent(
    String messageId,
    String delta) implements AgUiEvent {
  /** Always {@code TEXT_MESSAGE_CONTENT}. */
  @JsonProperty("type") public String type() { return "TEXT_MESSAGE_CONTENT"; }
}
