// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A conversation that was started.
 * @param seq {@code seq} of its {@code conversation.started}.
 * @param agentType Agent type of the conversation.
 */
public record ConversationReference(
    long seq,
    String agentType) {}
