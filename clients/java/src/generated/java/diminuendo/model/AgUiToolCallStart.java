// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Start of a tool call.
 * @param toolCallId ID of the tool call, unique in the thread.
 * @param toolCallName Name of the tool.
 * @param parentMessageId ID of the message that holds the call.
 */
public record AgUiToolCallStart(
    String toolCallId,
    String toolCallName,
    String parentMessageId) implements AgUiEvent {
  /** Always {@code TOOL_CALL_START}. */
  @JsonProperty("type") public String type() { return "TOOL_CALL_START"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String toolCallId;
    private String toolCallName;
    private String parentMessageId;

    private Builder() {}

    /** ID of the tool call, unique in the thread. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Name of the tool. */
    public Builder toolCallName(String value) { this.toolCallName = value; return this; }
    /** ID of the message that holds the call. */
    public Builder parentMessageId(String value) { this.parentMessageId = value; return this; }

    public AgUiToolCallStart build() { return new AgUiToolCallStart(toolCallId, toolCallName, parentMessageId); }
  }
}
