// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user started a new conversation. The agent knows none of the turns before this event, which {@code get_history} still returns. A rewind of
 * one of those turns continues its conversation, with the agent that the session has at the time of the rewind.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param agentType Agent type of the session from this event on.
 * @param previousAgentType Agent type of the session before this event. Absent if it is the same. Optional.
 * @param takesOver Present if the agent takes over a paused session: the reason of the pause. Values: {@code usageLimit}, {@code signIn}, {@code credits}. Optional.
 * @param summary Summary that the agent receives. Absent if there is none. Optional.
 * @param userId User who started the conversation.
 */
public record ConversationStarted(
    String sessionId,
    long seq,
    long ts,
    String agentType,
    String previousAgentType,
    String takesOver,
    String summary,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code conversation.started}. */
  @JsonProperty("type") public String type() { return "conversation.started"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String agentType;
    private String previousAgentType;
    private String takesOver;
    private String summary;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Agent type of the session from this event on. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Agent type of the session before this event. Absent if it is the same. Optional. */
    public Builder previousAgentType(String value) { this.previousAgentType = value; return this; }
    /** Present if the agent takes over a paused session: the reason of the pause. Values: {@code usageLimit}, {@code signIn}, {@code credits}. Optional. */
    public Builder takesOver(String value) { this.takesOver = value; return this; }
    /** Summary that the agent receives. Absent if there is none. Optional. */
    public Builder summary(String value) { this.summary = value; return this; }
    /** User who started the conversation. */
    public Builder userId(String value) { this.userId = value; return this; }

    public ConversationStarted build() { return new ConversationStarted(sessionId, seq, ts, agentType, previousAgentType, takesOver, summary, userId); }
  }
}
