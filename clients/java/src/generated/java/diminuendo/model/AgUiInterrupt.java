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
    Map<String, Object> metadata) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String reason;
    private String message;
    private String toolCallId;
    private Map<String, Object> responseSchema;
    private Map<String, Object> metadata;

    private Builder() {}

    /** The {@code interruptId} of its answer. */
    public Builder id(String value) { this.id = value; return this; }
    /** {@code input_required} for a question; otherwise a permission request, with or without a tool call. Values: {@code input_required}, {@code tool_call}, {@code confirmation}. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** The question, or the title of the request. */
    public Builder message(String value) { this.message = value; return this; }
    /** Tool call that needs the permission. Optional. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }
    /** JSON Schema of the answer's {@code payload}. */
    public Builder responseSchema(Map<String, Object> value) { this.responseSchema = value; return this; }
    /** Has the event of the session as {@code request}, with its options and previews. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }

    public AgUiInterrupt build() { return new AgUiInterrupt(id, reason, message, toolCallId, responseSchema, metadata); }
  }
}
