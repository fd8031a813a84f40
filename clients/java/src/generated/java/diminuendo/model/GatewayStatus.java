// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;

/**
 * A running gateway.
 * @param id ID of a gateway. Each start of its process has a new one.
 * @param name Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name.
 * @param address URL at which other gateways reach it. Null for a gateway without {@code DATABASE_URL}, which has its data to itself.
 * @param version Version of the program.
 * @param state State of a running gateway. See {@link GatewayState}.
 * @param startedAt Time at which its process started.
 * @param lastBeatAt Time at which it last reported to the database that it is alive. The current time for a gateway without {@code DATABASE_URL}.
 * @param owns Numbers of its claims, ordered by kind.
 * @param runningTurns Number of the turns that it runs. Absent if the gateway does not answer. Optional.
 * @param role Absent for a gateway without {@code DATABASE_URL}. See {@link GatewayRole}. Optional.
 * @param labels Its {@code WORKER_LABELS}. Absent for a gateway without {@code DATABASE_URL}. Optional.
 * @param load Absent for a gateway without {@code DATABASE_URL}, and for one that is starting. Optional.
 * @param unstoredSessions Sessions with changes that are only on its disk, because the bucket fails; the first 1,000 by ID. Absent if there are none. Optional.
 * @param isDrainBlocked True if {@code DRAIN_TIME} is over, and it keeps running because of {@code unstoredSessions}; absent otherwise. Optional.
 * @param isDrained Whether the drain of a gateway without {@code DATABASE_URL} is complete. The gateway then exits within 2 seconds, so poll more often than
 * that. Absent in a cluster, where the takeovers show how a gateway has ended. Optional.
 */
public record GatewayStatus(
    String id,
    String name,
    @JsonInclude String address,
    String version,
    String state,
    Instant startedAt,
    Instant lastBeatAt,
    List<ClaimCount> owns,
    Long runningTurns,
    String role,
    List<String> labels,
    GatewayLoad load,
    List<String> unstoredSessions,
    Boolean isDrainBlocked,
    Boolean isDrained) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String address;
    private String version;
    private String state;
    private Instant startedAt;
    private Instant lastBeatAt;
    private List<ClaimCount> owns;
    private Long runningTurns;
    private String role;
    private List<String> labels;
    private GatewayLoad load;
    private List<String> unstoredSessions;
    private Boolean isDrainBlocked;
    private Boolean isDrained;

    private Builder() {}

    /** ID of a gateway. Each start of its process has a new one. */
    public Builder id(String value) { this.id = value; return this; }
    /** Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name. */
    public Builder name(String value) { this.name = value; return this; }
    /** URL at which other gateways reach it. Null for a gateway without {@code DATABASE_URL}, which has its data to itself. */
    public Builder address(String value) { this.address = value; return this; }
    /** Version of the program. */
    public Builder version(String value) { this.version = value; return this; }
    /** State of a running gateway. See {@link GatewayState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Time at which its process started. */
    public Builder startedAt(Instant value) { this.startedAt = value; return this; }
    /** Time at which it last reported to the database that it is alive. The current time for a gateway without {@code DATABASE_URL}. */
    public Builder lastBeatAt(Instant value) { this.lastBeatAt = value; return this; }
    /** Numbers of its claims, ordered by kind. */
    public Builder owns(List<ClaimCount> value) { this.owns = value; return this; }
    /** Number of the turns that it runs. Absent if the gateway does not answer. Optional. */
    public Builder runningTurns(long value) { this.runningTurns = value; return this; }
    /** Absent for a gateway without {@code DATABASE_URL}. See {@link GatewayRole}. Optional. */
    public Builder role(String value) { this.role = value; return this; }
    /** Its {@code WORKER_LABELS}. Absent for a gateway without {@code DATABASE_URL}. Optional. */
    public Builder labels(List<String> value) { this.labels = value; return this; }
    /** Absent for a gateway without {@code DATABASE_URL}, and for one that is starting. Optional. */
    public Builder load(GatewayLoad value) { this.load = value; return this; }
    /** Sessions with changes that are only on its disk, because the bucket fails; the first 1,000 by ID. Absent if there are none. Optional. */
    public Builder unstoredSessions(List<String> value) { this.unstoredSessions = value; return this; }
    /** True if {@code DRAIN_TIME} is over, and it keeps running because of {@code unstoredSessions}; absent otherwise. Optional. */
    public Builder isDrainBlocked(boolean value) { this.isDrainBlocked = value; return this; }
    /**
     * Whether the drain of a gateway without {@code DATABASE_URL} is complete. The gateway then exits within 2 seconds, so poll more often than
     * that. Absent in a cluster, where the takeovers show how a gateway has ended. Optional.
     */
    public Builder isDrained(boolean value) { this.isDrained = value; return this; }

    public GatewayStatus build() { return new GatewayStatus(id, name, address, version, state, startedAt, lastBeatAt, owns, runningTurns, role, labels, load, unstoredSessions, isDrainBlocked, isDrained); }
  }
}
