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
    List<WaitingTurnCount> waitingTurns) {}
