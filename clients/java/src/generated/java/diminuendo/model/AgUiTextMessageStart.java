// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Start of a message.
 * @param messageId ID of the message.
 * @param role Author of the message. Values: {@code user}, {@code assistant}.
 */
public record AgUiTextMessageStart(
    String messageId,
    String role) implements AgUiEvent {
  /** Always {@code TEXT_MESSAGE_START}. */
  @JsonProperty("type") public String type() { return "TEXT_MESSAGE_START"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;
    private String role;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }
    /** Author of the message. Values: {@code user}, {@code assistant}. */
    public Builder role(String value) { this.role = value; return this; }

    public AgUiTextMessageStart build() { return new AgUiTextMessageStart(messageId, role); }
  }
}
