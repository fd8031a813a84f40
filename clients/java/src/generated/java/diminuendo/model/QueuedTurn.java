// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A turn that waits for other turns to end.
 * @param turnId Turn ID, assigned by the gateway.
 * @param clientTurnId The {@code clientTurnId} of the {@code run_turn} message, if it had one. Optional.
 * @param text The prompt.
 * @param userId User who sent the prompt.
 * @param writtenBy {@code gateway} if the gateway has written the prompt on behalf of {@code userId}. A change of the text removes it. Optional.
 * @param attachments Files that were sent with the prompt. Optional.
 * @param truncated True if the text is cut and the attachments are omitted, because the queued turns exceed {@code listBytes}. Optional.
 */
public record QueuedTurn(
    String turnId,
    String clientTurnId,
    String text,
    String userId,
    String writtenBy,
    List<Media> attachments,
    Boolean truncated) {}
