// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * End of a message.
 * @param messageId ID of the message.
 */
public record AgUiTextMessageEnd(
    String messageId) implements AgUiEvent {
  /** Always {@code TEXT_MESSAGE_END}. */
  @JsonProperty("type") public String type() { return "TEXT_MESSAGE_END"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }

    public AgUiTextMessageEnd build() { return new AgUiTextMessageEnd(messageId); }
  }
}
