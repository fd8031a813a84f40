// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * End of the input of a tool call.
 * @param toolCallId ID of the tool call, unique in the thread.
 */
public record AgUiToolCallEnd(
    String toolCallId) implements AgUiEvent {
  /** Always {@code TOOL_CALL_END}. */
  @JsonProperty("type") public String type() { return "TOOL_CALL_END"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String toolCallId;

    private Builder() {}

    /** ID of the tool call, unique in the thread. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }

    public AgUiToolCallEnd build() { return new AgUiToolCallEnd(toolCallId); }
  }
}
