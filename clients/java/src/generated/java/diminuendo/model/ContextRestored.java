// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Reports whether a newly started agent knows the session's earlier conversation. Sent in the agent's first turn, before
 * its output. Not sent if there is no earlier conversation.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param how Source of the agent's knowledge about the conversation.
 * <ul>
 * <li>{@code loaded}: the agent has reopened its former session, including its own work there.
 * <li>{@code retold}: the agent has a new session, and its prompt includes the newest messages of the conversation.
 * <li>{@code lost}: the agent does not know the conversation.
 * </ul>
 * @param messages Number of messages included in the prompt; 0 unless {@code how} is {@code retold}.
 * @param leftOut Number of older messages that the agent did not receive because they exceed {@code retoldBytes}. Absent if {@code how} is
 * {@code loaded}, or if the log could not be read. Optional.
 * @param reason Reason why the agent did not reopen its former session, or why the conversation is lost. Optional.
 * @param isIntended True if {@code how} is {@code lost} because a user has asked for that: see {@code conversation.started}. Absent otherwise. Optional.
 */
public record ContextRestored(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String how,
    long messages,
    Long leftOut,
    String reason,
    Boolean isIntended) implements DurableEvent, SessionStreamEvent {
  /** Always {@code context.restored}. */
  @JsonProperty("type") public String type() { return "context.restored"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String how;
    private long messages;
    private Long leftOut;
    private String reason;
    private Boolean isIntended;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /**
     * Source of the agent's knowledge about the conversation.
     * <ul>
     * <li>{@code loaded}: the agent has reopened its former session, including its own work there.
     * <li>{@code retold}: the agent has a new session, and its prompt includes the newest messages of the conversation.
     * <li>{@code lost}: the agent does not know the conversation.
     * </ul>
     */
    public Builder how(String value) { this.how = value; return this; }
    /** Number of messages included in the prompt; 0 unless {@code how} is {@code retold}. */
    public Builder messages(long value) { this.messages = value; return this; }
    /**
     * Number of older messages that the agent did not receive because they exceed {@code retoldBytes}. Absent if {@code how} is
     * {@code loaded}, or if the log could not be read. Optional.
     */
    public Builder leftOut(long value) { this.leftOut = value; return this; }
    /** Reason why the agent did not reopen its former session, or why the conversation is lost. Optional. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** True if {@code how} is {@code lost} because a user has asked for that: see {@code conversation.started}. Absent otherwise. Optional. */
    public Builder isIntended(boolean value) { this.isIntended = value; return this; }

    public ContextRestored build() { return new ContextRestored(sessionId, seq, ts, turnId, how, messages, leftOut, reason, isIntended); }
  }
}
