// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The turn failed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param code Machine-readable error code. See {@link ErrorCode}.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 * @param retryable True if the same turn may succeed when it is run again.
 * @param usage Usage until the failure. It is charged like that of a completed turn. Absent if the agent has reported none, and the turn is then free.
 * If that agent has a price and has called a tool, the turn costs {@code unreported} instead, unless the code is {@code GATEWAY_RESTARTED}. Optional.
 * @param pause Present if a usage limit has ended the turn, or if the session holds its queue because of the failure. Optional.
 * @param background Present if the background work of an earlier prompt is still pending. The failure does not end that work, and another turn follows, as
 * after a {@code turn_complete} with this field. Optional.
 * @param untakenGuidance Number of the turn's last {@code steered} events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
 * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
 * {@code turn_stopped} with {@code userId}, clients SHOULD return the text to its author. Optional.
 */
public record TurnError(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String code,
    String message,
    boolean retryable,
    TurnUsage usage,
    SessionPause pause,
    List<BackgroundWork> background,
    Long untakenGuidance) implements DurableEvent, SessionStreamEvent {
  /** Always {@code turn_error}. */
  @JsonProperty("type") public String type() { return "turn_error"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String code;
    private String message;
    private boolean retryable;
    private TurnUsage usage;
    private SessionPause pause;
    private List<BackgroundWork> background;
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
    /** Machine-readable error code. See {@link ErrorCode}. */
    public Builder code(String value) { this.code = value; return this; }
    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }
    /** True if the same turn may succeed when it is run again. */
    public Builder retryable(boolean value) { this.retryable = value; return this; }
    /**
     * Usage until the failure. It is charged like that of a completed turn. Absent if the agent has reported none, and the turn is then free.
     * If that agent has a price and has called a tool, the turn costs {@code unreported} instead, unless the code is {@code GATEWAY_RESTARTED}. Optional.
     */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /** Present if a usage limit has ended the turn, or if the session holds its queue because of the failure. Optional. */
    public Builder pause(SessionPause value) { this.pause = value; return this; }
    /**
     * Present if the background work of an earlier prompt is still pending. The failure does not end that work, and another turn follows, as
     * after a {@code turn_complete} with this field. Optional.
     */
    public Builder background(List<BackgroundWork> value) { this.background = value; return this; }
    /**
     * Number of the turn's last {@code steered} events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
     * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
     * {@code turn_stopped} with {@code userId}, clients SHOULD return the text to its author. Optional.
     */
    public Builder untakenGuidance(long value) { this.untakenGuidance = value; return this; }

    public TurnError build() { return new TurnError(sessionId, seq, ts, turnId, code, message, retryable, usage, pause, background, untakenGuidance); }
  }
}
