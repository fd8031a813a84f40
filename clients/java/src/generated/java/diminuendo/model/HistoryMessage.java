// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A message of the conversation.
 * @param seq Position in the log: {@code seq} of the event that carries a user's message, or of the event that ended the agent's turn.
 * @param turnId Turn ID, assigned by the gateway.
 * @param role Author of the message. Values: {@code user}, {@code agent}.
 * @param writtenBy {@code gateway} for a prompt that the gateway has written on behalf of a user. Optional.
 * @param text Text of the message.
 * @param separatedText Text of an agent's message for display: an empty line separates the texts before and after a tool call, question or permission
 * request. Absent if it equals {@code text}. Optional.
 * @param ts Time of the message, in Unix milliseconds.
 * @param attachments Files sent with a user's message. Optional.
 * @param toolCalls Tool calls of an agent's turn. If they exceed {@code listBytes}, only the last ones. Optional.
 * @param stopReason End of an agent's turn: the {@code stopReason} of {@code turn_complete}, {@code stopped} for a stopped turn, {@code error} for a failed
 * one.
 * <p>Values: {@code end_turn}, {@code max_tokens}, {@code max_turn_requests}, {@code refusal}, {@code stopped}, {@code error}. Optional.
 * @param isPaused True if a usage limit has interrupted the turn, and its work was left to a later turn. {@code stopReason} is then {@code error}. Optional.
 * @param emptyReason As in {@code turn_complete}: present if the prompt led to nothing. Optional.
 * @param isUntaken True for guidance that the agent has not taken. It has become a later prompt, or has returned to its author. Optional.
 */
public record HistoryMessage(
    long seq,
    String turnId,
    String role,
    String writtenBy,
    String text,
    String separatedText,
    long ts,
    List<Media> attachments,
    List<HistoryToolCall> toolCalls,
    String stopReason,
    Boolean isPaused,
    String emptyReason,
    Boolean isUntaken) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long seq;
    private String turnId;
    private String role;
    private String writtenBy;
    private String text;
    private String separatedText;
    private long ts;
    private List<Media> attachments;
    private List<HistoryToolCall> toolCalls;
    private String stopReason;
    private Boolean isPaused;
    private String emptyReason;
    private Boolean isUntaken;

    private Builder() {}

    /** Position in the log: {@code seq} of the event that carries a user's message, or of the event that ended the agent's turn. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Author of the message. Values: {@code user}, {@code agent}. */
    public Builder role(String value) { this.role = value; return this; }
    /** {@code gateway} for a prompt that the gateway has written on behalf of a user. Optional. */
    public Builder writtenBy(String value) { this.writtenBy = value; return this; }
    /** Text of the message. */
    public Builder text(String value) { this.text = value; return this; }
    /**
     * Text of an agent's message for display: an empty line separates the texts before and after a tool call, question or permission
     * request. Absent if it equals {@code text}. Optional.
     */
    public Builder separatedText(String value) { this.separatedText = value; return this; }
    /** Time of the message, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Files sent with a user's message. Optional. */
    public Builder attachments(List<Media> value) { this.attachments = value; return this; }
    /** Tool calls of an agent's turn. If they exceed {@code listBytes}, only the last ones. Optional. */
    public Builder toolCalls(List<HistoryToolCall> value) { this.toolCalls = value; return this; }
    /**
     * End of an agent's turn: the {@code stopReason} of {@code turn_complete}, {@code stopped} for a stopped turn, {@code error} for a failed
     * one.
     * <p>Values: {@code end_turn}, {@code max_tokens}, {@code max_turn_requests}, {@code refusal}, {@code stopped}, {@code error}. Optional.
     */
    public Builder stopReason(String value) { this.stopReason = value; return this; }
    /** True if a usage limit has interrupted the turn, and its work was left to a later turn. {@code stopReason} is then {@code error}. Optional. */
    public Builder isPaused(boolean value) { this.isPaused = value; return this; }
    /** As in {@code turn_complete}: present if the prompt led to nothing. Optional. */
    public Builder emptyReason(String value) { this.emptyReason = value; return this; }
    /** True for guidance that the agent has not taken. It has become a later prompt, or has returned to its author. Optional. */
    public Builder isUntaken(boolean value) { this.isUntaken = value; return this; }

    public HistoryMessage build() { return new HistoryMessage(seq, turnId, role, writtenBy, text, separatedText, ts, attachments, toolCalls, stopReason, isPaused, emptyReason, isUntaken); }
  }
}
