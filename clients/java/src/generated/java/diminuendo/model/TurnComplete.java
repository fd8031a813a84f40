// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The agent ended the turn.
 * <p>With an {@code emptyReason}, {@code diminuendo run} exits with 1, and automations, reviews, comparisons and calls of a turn fail with
 * {@code OUTPUT_INVALID}.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param finalText Everything that the agent wrote in the turn. A note replaces its middle if it exceeds {@code eventBytes}; the {@code text_delta}
 * events contain the complete text.
 * @param stopReason Reason why the agent ended the turn.
 * <ul>
 * <li>{@code end_turn}: the agent finished.
 * <li>{@code max_tokens}: the token limit was reached.
 * <li>{@code max_turn_requests}: the limit of model requests in one turn was reached.
 * <li>{@code refusal}: the agent declined to continue.
 * </ul>
 * @param emptyReason Present if the agent ended the turn with {@code end_turn}, but the prompt led to no text, tool call, request or changed file, for example
 * after an empty answer of the model, or because a hook rejected it. Includes the turn's last notice. Clients SHOULD show the turn as
 * failed. Absent for slash commands, and for turns that the agent started. Optional.
 * @param usage Usage of a turn as reported by the agent.
 * @param untakenGuidance Number of the turn's last {@code steered} events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
 * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
 * {@code turn_stopped} with {@code userId}, clients SHOULD return the text to its author. Optional.
 * @param background Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
 * ends, or the gateway does after {@code backgroundWait} or when the agent exits. The first end of a turn without this field is the real end. Optional.
 */
public record TurnComplete(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String finalText,
    String stopReason,
    String emptyReason,
    TurnUsage usage,
    Long untakenGuidance,
    List<BackgroundWork> background) implements DurableEvent, SessionStreamEvent {
  /** Always {@code turn_complete}. */
  @JsonProperty("type") public String type() { return "turn_complete"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String finalText;
    private String stopReason;
    private String emptyReason;
    private TurnUsage usage;
    private Long untakenGuidance;
    private List<BackgroundWork> background;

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
     * Everything that the agent wrote in the turn. A note replaces its middle if it exceeds {@code eventBytes}; the {@code text_delta}
     * events contain the complete text.
     */
    public Builder finalText(String value) { this.finalText = value; return this; }
    /**
     * Reason why the agent ended the turn.
     * <ul>
     * <li>{@code end_turn}: the agent finished.
     * <li>{@code max_tokens}: the token limit was reached.
     * <li>{@code max_turn_requests}: the limit of model requests in one turn was reached.
     * <li>{@code refusal}: the agent declined to continue.
     * </ul>
     */
    public Builder stopReason(String value) { this.stopReason = value; return this; }
    /**
     * Present if the agent ended the turn with {@code end_turn}, but the prompt led to no text, tool call, request or changed file, for example
     * after an empty answer of the model, or because a hook rejected it. Includes the turn's last notice. Clients SHOULD show the turn as
     * failed. Absent for slash commands, and for turns that the agent started. Optional.
     */
    public Builder emptyReason(String value) { this.emptyReason = value; return this; }
    /** Usage of a turn as reported by the agent. */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /**
     * Number of the turn's last {@code steered} events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
     * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
     * {@code turn_stopped} with {@code userId}, clients SHOULD return the text to its author. Optional.
     */
    public Builder untakenGuidance(long value) { this.untakenGuidance = value; return this; }
    /**
     * Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
     * ends, or the gateway does after {@code backgroundWait} or when the agent exits. The first end of a turn without this field is the real end. Optional.
     */
    public Builder background(List<BackgroundWork> value) { this.background = value; return this; }

    public TurnComplete build() { return new TurnComplete(sessionId, seq, ts, turnId, finalText, stopReason, emptyReason, usage, untakenGuidance, background); }
  }
}
