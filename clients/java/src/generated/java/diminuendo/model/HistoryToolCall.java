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
    Boolean inBackground) {}
