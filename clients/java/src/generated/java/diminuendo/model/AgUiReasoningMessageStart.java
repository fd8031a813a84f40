// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Start of the message with the reasoning.
 * @param messageId ID of the message.
 */
public record AgUiReasoningMessageStart(
    String messageId) implements AgUiEvent {
  /** Always {@code REASONING_MESSAGE_START}. */
  @JsonProperty("type") public String type() { return "REASONING_MESSAGE_START"; }

  /** Always {@code reasoning}. */
  @JsonProperty("role") public String role() { return "reasoning"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }

    public AgUiReasoningMessageStart build() { return new AgUiReasoningMessageStart(messageId); }
  }
}
