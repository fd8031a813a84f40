// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A checkpoint could not be taken, or a rewind could not restore one. The turn is not affected. A rewind to this point restores the
 * versions of files only. Also sent if a rewind has replaced a damaged repository.
 * <p>For example, a repository with SHA-256 or a reftable cannot have checkpoints. A damaged {@code .git} moves to {@code .git/damaged-TIME}, with its
 * branches and its stash.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn before or after which it was to be taken. Absent between turns. Optional.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 */
public record CheckpointFailed(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code checkpoint.failed}. */
  @JsonProperty("type") public String type() { return "checkpoint.failed"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String message;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn before or after which it was to be taken. Absent between turns. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }

    public CheckpointFailed build() { return new CheckpointFailed(sessionId, seq, ts, turnId, message); }
  }
}
