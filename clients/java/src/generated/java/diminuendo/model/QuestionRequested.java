// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * The agent asks a question. The session is {@code waiting} until it is answered with {@code answer_question}.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param requestId ID of a question or permission request from an agent. Unique within the session.
 * @param question Text of the question.
 * @param fields JSON Schema of the answer: an object with one property for each field to fill in. Optional.
 * @param options Answers to choose from. Optional.
 * @param toolCallId Present if the question asks an AG-UI front end for the result of this call of one of its tools. Optional.
 */
public record QuestionRequested(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String requestId,
    String question,
    Map<String, Object> fields,
    List<QuestionOption> options,
    String toolCallId) implements DurableEvent, PendingRequest, SessionStreamEvent {
  /** Always {@code question_requested}. */
  @JsonProperty("type") public String type() { return "question_requested"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String requestId;
    private String question;
    private Map<String, Object> fields;
    private List<QuestionOption> options;
    private String toolCallId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** ID of a question or permission request from an agent. Unique within the session. */
    public Builder requestId(String value) { this.requestId = value; return this; }
    /** Text of the question. */
    public Builder question(String value) { this.question = value; return this; }
    /** JSON Schema of the answer: an object with one property for each field to fill in. Optional. */
    public Builder fields(Map<String, Object> value) { this.fields = value; return this; }
    /** Answers to choose from. Optional. */
    public Builder options(List<QuestionOption> value) { this.options = value; return this; }
    /** Present if the question asks an AG-UI front end for the result of this call of one of its tools. Optional. */
    public Builder toolCallId(String value) { this.toolCallId = value; return this; }

    public QuestionRequested build() { return new QuestionRequested(sessionId, seq, ts, turnId, requestId, question, fields, options, toolCallId); }
  }
}
