// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The first event of a turn.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param clientTurnId The {@code clientTurnId} of the {@code run_turn} message, if it had one. Optional.
 * @param text The prompt. Empty if the agent started the turn.
 * @param userId User who started the turn; {@code system} if the agent started it.
 * @param startedBy {@code agent} if the agent became active without a prompt. Absent if a user started the turn. Optional.
 * @param writtenBy {@code gateway} if the gateway has written the prompt on behalf of {@code userId}, such as the findings of a review or the prompt of an automation.
 * Clients SHOULD NOT show it as that user's words. Optional.
 * @param attachments Files that were sent with the prompt. Optional.
 * @param frontEnd Present if the prompt comes from an AG-UI front end. Optional.
 * @param continues The turn whose work this one continues after a pause. The gateway has then written or repeated the prompt. Optional.
 * @param pausedSince Start of the pause for which the turn has waited, in Unix milliseconds. Absent if there was none. Optional.
 * @param withdrawn True if the turn was withdrawn from the queue. {@code turn_stopped} follows at once, and clients SHOULD show neither. Optional.
 */
public record TurnStarted(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String clientTurnId,
    String text,
    String userId,
    String startedBy,
    String writtenBy,
    List<Media> attachments,
    FrontEndPrompt frontEnd,
    String continues,
    Long pausedSince,
    Boolean withdrawn) implements DurableEvent, SessionStreamEvent {
  /** Always {@code turn_started}. */
  @JsonProperty("type") public String type() { return "turn_started"; }
}
