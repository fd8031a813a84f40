// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The agent ended the turn.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param finalText Everything that the agent wrote in the turn. Truncated with a note if it exceeds {@code eventBytes}; the {@code text_delta}
 * events contain the complete text.
 * @param stopReason Reason why the agent ended the turn.
 * <ul>
 * <li>{@code end_turn}: the agent finished.
 * <li>{@code max_tokens}: the token limit was reached.
 * <li>{@code max_turn_requests}: the limit of model requests in one turn was reached.
 * <li>{@code refusal}: the agent declined to continue.
 * </ul>
 * @param usage Usage of a turn as reported by the agent.
 * @param background Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
 * ends, or the gateway does after {@code backgroundWait} or when the agent exits. The first end of a turn without this field is the real end. Optional.
 */
public record TurnComplete(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String finalText,
    String stopReason,
    TurnUsage usage,
    List<BackgroundWork> background) implements DurableEvent, SessionStreamEvent {
  /** Always {@code turn_complete}. */
  @JsonProperty("type") public String type() { return "turn_complete"; }
}
