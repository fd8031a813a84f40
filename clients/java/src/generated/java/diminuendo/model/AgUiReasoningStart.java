// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Start of the agent's reasoning.
 * @param messageId ID of the message.
 */
public record AgUiReasoningStart(
    String messageId) implements AgUiEvent {
  /** Always {@code REASONING_START}. */
  @JsonProperty("type") public String type() { return "REASONING_START"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }

    public AgUiReasoningStart build() { return new AgUiReasoningStart(messageId); }
  }
}
