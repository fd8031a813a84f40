// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Summary of a tool call in the conversation.
 * @param toolCallId Tool call ID. Unique within the turn.
 * @param toolName Name of the tool.
 * @param title Human-readable title of the tool call. Optional.
 * @param status Outcome of the tool call; {@code pending} if the turn ended before it. Values: {@code pending}, {@code completed}, {@code failed}.
 * @param inBackground As in {@code tool_result}: true if the call has only started work that continues in the background. Optional.
 */
public record HistoryToolCall(
    String toolCallId,
    String toolName,
    String title,
    String status,
    Boolean inBackground) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String toolCallId;
    private String toolName;
    private String title;
    private String status;
    private Boolean inBackground;

    private Builder() {}

    /** Tool call ID. Unique within the turn. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** Name of the tool. */
    public Builder toolName(String value) { this.toolName = value; return this; }
    /** Human-readable title of the tool call. Optional. */
    public Builder title(String value) { this.title = value; return this; }
    /** Outcome of the tool call; {@code pending} if the turn ended before it. Values: {@code pending}, {@code completed}, {@code failed}. */
    public Builder status(String value) { this.status = value; return this; }
    /** As in {@code tool_result}: true if the call has only started work that continues in the background. Optional. */
    public Builder inBackground(boolean value) { this.inBackground = value; return this; }

    public HistoryToolCall build() { return new HistoryToolCall(toolCallId, toolName, title, status, inBackground); }
  }
}
