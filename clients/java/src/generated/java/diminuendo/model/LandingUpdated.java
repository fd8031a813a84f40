// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A landing of this session was started or has changed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param landing The progress of a landing.
 */
public record LandingUpdated(
    String sessionId,
    long seq,
    long ts,
    LandingStatus landing) implements DurableEvent, SessionStreamEvent {
  /** Always {@code landing.updated}. */
  @JsonProperty("type") public String type() { return "landing.updated"; }
}
