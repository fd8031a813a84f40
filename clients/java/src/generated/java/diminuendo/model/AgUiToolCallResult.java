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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String messageId;
    private String toolCallId;
    private String content;
    private Map<String, Object> metadata;

    private Builder() {}

    /** ID of the message. */
    public Builder messageId(String value) { this.messageId = value; return this; }
    /** ID of the tool call, unique in the thread. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Output of the tool, or its error. */
    public Builder content(String value) { this.content = value; return this; }
    /** Has {@code failed: true} if the tool has failed. Optional. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }

    public AgUiToolCallResult build() { return new AgUiToolCallResult(messageId, toolCallId, content, metadata); }
  }
}
