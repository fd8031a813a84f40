// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of answering a question or permission request.
 * @param requestId ID of a question or permission request from an agent. Unique within the session.
 */
public record AnswerReceipt(
    String requestId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String requestId;

    private Builder() {}

    /** ID of a question or permission request from an agent. Unique within the session. */
    public Builder requestId(String value) { this.requestId = value; return this; }

    public AnswerReceipt build() { return new AnswerReceipt(requestId); }
  }
}
