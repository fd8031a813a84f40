// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Capacity and load of a gateway of a cluster, as of its last heartbeat.
 * @param slots Maximum number of agents that it runs at once; 0 for a front.
 * @param usedSlots Number of slots that are not free for a further turn.
 * @param waitingTurns Turns of its sessions that wait for a worker or a slot, ordered by labels.
 */
public record GatewayLoad(
    long slots,
    long usedSlots,
    List<WaitingTurnCount> waitingTurns) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long slots;
    private long usedSlots;
    private List<WaitingTurnCount> waitingTurns;

    private Builder() {}

    /** Maximum number of agents that it runs at once; 0 for a front. */
    public Builder slots(long value) { this.slots = value; return this; }
    /** Number of slots that are not free for a further turn. */
    public Builder usedSlots(long value) { this.usedSlots = value; return this; }
    /** Turns of its sessions that wait for a worker or a slot, ordered by labels. */
    public Builder waitingTurns(List<WaitingTurnCount> value) { this.waitingTurns = value; return this; }

    public GatewayLoad build() { return new GatewayLoad(slots, usedSlots, waitingTurns); }
  }
}
