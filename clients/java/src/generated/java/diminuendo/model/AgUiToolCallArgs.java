// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Input of a tool call.
 * @param toolCallId ID of the tool call, unique in the thread.
 * @param delta The whole input, as JSON.
 */
public record AgUiToolCallArgs(
    String toolCallId,
    String delta) implements AgUiEvent {
  /** Always {@code TOOL_CALL_ARGS}. */
  @JsonProperty("type") public String type() { return "TOOL_CALL_ARGS"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String toolCallId;
    private String delta;

    private Builder() {}

    /** ID of the tool call, unique in the thread. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** The whole input, as JSON. */
    public Builder delta(String value) { this.delta = value; return this; }

    public AgUiToolCallArgs build() { return new AgUiToolCallArgs(toolCallId, delta); }
  }
}
