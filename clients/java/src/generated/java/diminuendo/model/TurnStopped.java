// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The turn was stopped by a user, or cut off by forking the session.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param partialText Everything that the agent wrote before the turn was stopped. Truncated like {@code finalText} of {@code turn_complete}.
 * @param usage Usage of a turn as reported by the agent.
 * @param userId User who stopped or withdrew the turn. Absent if nobody did, or if that is not known. Optional.
 * @param withdrawn True if the turn was withdrawn from the queue before it could run. Optional.
 * @param untakenGuidance Number of the turn's last {@code steered} events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
 * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
 * {@code turn_stopped} with {@code userId}, clients SHOULD return the text to its author. Optional.
 */
public record TurnStopped(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String partialText,
    TurnUsage usage,
    String userId,
    Boolean withdrawn,
    Long untakenGuidance) implements DurableEvent, SessionStreamEvent {
  /** Always {@code turn_stopped}. */
  @JsonProperty("type") public String type() { return "turn_stopped"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String partialText;
    private TurnUsage usage;
    private String userId;
    private Boolean withdrawn;
    private Long untakenGuidance;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Everything that the agent wrote before the turn was stopped. Truncated like {@code finalText} of {@code turn_complete}. */
    public Builder partialText(String value) { this.partialText = value; return this; }
    /** Usage of a turn as reported by the agent. */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /** User who stopped or withdrew the turn. Absent if nobody did, or if that is not known. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** True if the turn was withdrawn from the queue before it could run. Optional. */
    public Builder withdrawn(boolean value) { this.withdrawn = value; return this; }
    /**
     * Number of the turn's last {@code steered} events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
     * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
     * {@code turn_stopped} with {@code userId}, clients SHOULD return the text to its author. Optional.
     */
    public Builder untakenGuidance(long value) { this.untakenGuidance = value; return this; }

    public TurnStopped build() { return new TurnStopped(sessionId, seq, ts, turnId, partialText, usage, userId, withdrawn, untakenGuidance); }
  }
}
