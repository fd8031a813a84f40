// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A turn was queued. Sent to the other clients that have joined the session; the sender of the turn receives {@code ack} with
 * {@code queued: true}. The turn leaves the queue with its {@code turn_started}.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param turn The queued turn.
 * @param position Position in the turn queue, starting at 1. The running turn is not counted.
 */
public record TurnQueued(
    String sessionId,
    QueuedTurn turn,
    long position) implements SessionStreamEvent {
  /** Always {@code turn_queued}. */
  @JsonProperty("type") public String type() { return "turn_queued"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private QueuedTurn turn;
    private long position;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** The queued turn. */
    public Builder turn(QueuedTurn value) { this.turn = value; return this; }
    /** Position in the turn queue, starting at 1. The running turn is not counted. */
    public Builder position(long value) { this.position = value; return this; }

    public TurnQueued build() { return new TurnQueued(sessionId, turn, position); }
  }
}
