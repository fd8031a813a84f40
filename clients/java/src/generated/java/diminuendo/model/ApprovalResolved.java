// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A permission request was granted or rejected.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param requestId The permission request.
 * @param optionId The chosen option. Absent if the request was dismissed. Optional.
 * @param approved True if the permission was granted.
 * @param userId User who decided or stopped the turn; {@code system} if the request ended for another reason.
 * @param byPolicy True if the policy of the turn, for example that of an automation, has decided in the name of the user. Optional.
 */
public record ApprovalResolved(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String requestId,
    String optionId,
    boolean approved,
    String userId,
    Boolean byPolicy) implements DurableEvent, SessionStreamEvent {
  /** Always {@code approval_resolved}. */
  @JsonProperty("type") public String type() { return "approval_resolved"; }
}
