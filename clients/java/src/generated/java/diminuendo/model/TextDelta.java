// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A chunk of text written by the agent.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param text Text to append to the agent's answer.
 * @param messageId Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn
 * begins with a blank line, so that messages stay apart when texts are joined. Optional.
 * @param media Media that the agent shows at this point. {@code text} describes it for clients that cannot display it. Optional.
 */
public record TextDelta(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String text,
    String messageId,
    Media media) implements DurableEvent, SessionStreamEvent {
  /** Always {@code text_delta}. */
  @JsonProperty("type") public String type() { return "text_delta"; }
}
