// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * A question was answered or dismissed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param requestId The question.
 * @param answers Answers by the names of the question's {@code fields}, or <code>{"optionId": …}</code> if an option was chosen. Absent if dismissed. Optional.
 * @param dismissed True if the question was declined, or ended without an answer.
 * @param userId User who answered the question or stopped the turn; {@code system} if the question ended for another reason.
 */
public record QuestionAnswered(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String requestId,
    Map<String, Object> answers,
    boolean dismissed,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code question_answered}. */
  @JsonProperty("type") public String type() { return "question_answered"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String requestId;
    private Map<String, Object> answers;
    private boolean dismissed;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The question. */
    public Builder requestId(String value) { this.requestId = value; return this; }
    /** Answers by the names of the question's {@code fields}, or <code>{"optionId": …}</code> if an option was chosen. Absent if dismissed. Optional. */
    public Builder answers(Map<String, Object> value) { this.answers = value; return this; }
    /** True if the question was declined, or ended without an answer. */
    public Builder dismissed(boolean value) { this.dismissed = value; return this; }
    /** User who answered the question or stopped the turn; {@code system} if the question ended for another reason. */
    public Builder userId(String value) { this.userId = value; return this; }

    public QuestionAnswered build() { return new QuestionAnswered(sessionId, seq, ts, turnId, requestId, answers, dismissed, userId); }
  }
}
