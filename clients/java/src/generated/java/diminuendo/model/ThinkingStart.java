// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The agent started reasoning. Reasoning without any text produces no events.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 */
public record ThinkingStart(
    String sessionId,
    long seq,
    long ts,
    String turnId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code thinking.start}. */
  @JsonProperty("type") public String type() { return "thinking.start"; }
}
