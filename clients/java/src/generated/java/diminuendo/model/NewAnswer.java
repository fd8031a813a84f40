// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Request body for answering a question or permission request.
 * @param requestId The question or permission request to answer.
 * @param answers Answers to a question, by the names of its fields. Optional.
 * @param optionId The chosen option. Required for a permission request, unless it is dismissed. Optional.
 * @param dismissed If true, declines the question or rejects the permission request. Default: {@code false}. Optional.
 */
public record NewAnswer(
    String requestId,
    Map<String, Object> answers,
    String optionId,
    Boolean dismissed) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String requestId;
    private Map<String, Object> answers;
    private String optionId;
    private Boolean dismissed;

    private Builder() {}

    /** The question or permission request to answer. */
    public Builder requestId(String value) { this.requestId = value; return this; }
    /** Answers to a question, by the names of its fields. Optional. */
    public Builder answers(Map<String, Object> value) { this.answers = value; return this; }
    /** The chosen option. Required for a permission request, unless it is dismissed. Optional. */
    public Builder optionId(String value) { this.optionId = value; return this; }
    /** If true, declines the question or rejects the permission request. Default: {@code false}. Optional. */
    public Builder dismissed(boolean value) { this.dismissed = value; return this; }

    public NewAnswer build() { return new NewAnswer(Objects.requireNonNull(requestId, "requestId is required"), answers, optionId, dismissed); }
  }
}
