// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * The end of a gateway, after which others have taken over what it owned.
 * @param gateway The gateway that has ended.
 * @param cause Way in which a gateway ended. See {@link TakeoverCause}.
 * @param lastBeatAt Time at which the gateway last reported that it was alive.
 * @param endedAt Time from which the gateway could no longer write.
 * @param receivers Gateways that have taken over its claims, ordered by name. Empty if it owned nothing that had to continue.
 * @param unstoredSessions Sessions with changes that are still only on its disk; the first 1,000 by ID. Absent if there are none. Optional.
 */
public record Takeover(
    GatewayReference gateway,
    String cause,
    Instant lastBeatAt,
    Instant endedAt,
    List<TakeoverReceiver> receivers,
    List<String> unstoredSessions) {}
