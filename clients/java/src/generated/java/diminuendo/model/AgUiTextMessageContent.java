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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;
    private String delta;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }
    /** Text to append. */
    public Builder delta(String value) { this.delta = value; return this; }

    public AgUiTextMessageContent build() { return new AgUiTextMessageContent(messageId, delta); }
  }
}
