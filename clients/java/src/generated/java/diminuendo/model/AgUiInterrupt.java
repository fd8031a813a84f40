// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * A question or permission request that ends a run.
 * @param id The {@code interruptId} of its answer.
 * @param reason {@code input_required} for a question; otherwise a permission request, with or without a tool call. Values: {@code input_required}, {@code tool_call}, {@code confirmation}.
 * @param message The question, or the title of the request.
 * @param toolCallId Tool call that needs the permission. Optional.
 * @param responseSchema JSON Schema of the answer's {@code payload}.
 * @param metadata Has the event of the session as {@code request}, with its options and previews.
 */
public record AgUiInterrupt(
    String id,
    String reason,
    String message,
    String toolCallId,
    Map<String, Object> responseSchema,
    Map<String, Object> metadata) {}
