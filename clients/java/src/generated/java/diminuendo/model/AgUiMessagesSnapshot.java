// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The conversation, which replaces the client's messages.
 * @param messages The newest messages, oldest first.
 */
public record AgUiMessagesSnapshot(
    List<AgUiMessage> messages) implements AgUiEvent {
  /** Always {@code MESSAGES_SNAPSHOT}. */
  @JsonProperty("type") public String type() { return "MESSAGES_SNAPSHOT"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<AgUiMessage> messages;

    private Builder() {}

    /** The newest messages, oldest first. */
    public Builder messages(List<AgUiMessage> value) { this.messages = value; return this; }

    public AgUiMessagesSnapshot build() { return new AgUiMessagesSnapshot(messages); }
  }
}
