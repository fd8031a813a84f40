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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String requestId;
    private String optionId;
    private boolean approved;
    private String userId;
    private Boolean byPolicy;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The permission request. */
    public Builder requestId(String value) { this.requestId = value; return this; }
    /** The chosen option. Absent if the request was dismissed. Optional. */
    public Builder optionId(String value) { this.optionId = value; return this; }
    /** True if the permission was granted. */
    public Builder approved(boolean value) { this.approved = value; return this; }
    /** User who decided or stopped the turn; {@code system} if the request ended for another reason. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** True if the policy of the turn, for example that of an automation, has decided in the name of the user. Optional. */
    public Builder byPolicy(boolean value) { this.byPolicy = value; return this; }

    public ApprovalResolved build() { return new ApprovalResolved(sessionId, seq, ts, turnId, requestId, optionId, approved, userId, byPolicy); }
  }
}
