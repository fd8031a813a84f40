// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The sandbox was removed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn during which the sandbox was removed. Optional.
 * @param sandboxId ID of the sandbox.
 * @param message Human-readable status message. Optional.
 */
public record SandboxRemoved(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String sandboxId,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code sandbox.removed}. */
  @JsonProperty("type") public String type() { return "sandbox.removed"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String sandboxId;
    private String message;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn during which the sandbox was removed. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** ID of the sandbox. */
    public Builder sandboxId(String value) { this.sandboxId = value; return this; }
    /** Human-readable status message. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public SandboxRemoved build() { return new SandboxRemoved(sessionId, seq, ts, turnId, sandboxId, message); }
  }
}
