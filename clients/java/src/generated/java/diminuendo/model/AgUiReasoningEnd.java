// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * End of the agent's reasoning.
 * @param messageId ID of the message.
 */
public record AgUiReasoningEnd(
    String messageId) implements AgUiEvent {
  /** Always {@code REASONING_END}. */
  @JsonProperty("type") public String type() { return "REASONING_END"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }

    public AgUiReasoningEnd build() { return new AgUiReasoningEnd(messageId); }
  }
}
