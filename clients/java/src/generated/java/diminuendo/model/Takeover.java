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
    List<String> unstoredSessions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private GatewayReference gateway;
    private String cause;
    private Instant lastBeatAt;
    private Instant endedAt;
    private List<TakeoverReceiver> receivers;
    private List<String> unstoredSessions;

    private Builder() {}

    /** The gateway that has ended. */
    public Builder gateway(GatewayReference value) { this.gateway = value; return this; }
    /** Way in which a gateway ended. See {@link TakeoverCause}. */
    public Builder cause(String value) { this.cause = value; return this; }
    /** Time at which the gateway last reported that it was alive. */
    public Builder lastBeatAt(Instant value) { this.lastBeatAt = value; return this; }
    /** Time from which the gateway could no longer write. */
    public Builder endedAt(Instant value) { this.endedAt = value; return this; }
    /** Gateways that have taken over its claims, ordered by name. Empty if it owned nothing that had to continue. */
    public Builder receivers(List<TakeoverReceiver> value) { this.receivers = value; return this; }
    /** Sessions with changes that are still only on its disk; the first 1,000 by ID. Absent if there are none. Optional. */
    public Builder unstoredSessions(List<String> value) { this.unstoredSessions = value; return this; }

    public Takeover build() { return new Takeover(gateway, cause, lastBeatAt, endedAt, receivers, unstoredSessions); }
  }
}
