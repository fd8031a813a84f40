// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of answering a question or permission request.
 * @param requestId ID of a question or permission request from an agent. Unique within the session.
 */
public record AnswerReceipt(
    String requestId) {}
