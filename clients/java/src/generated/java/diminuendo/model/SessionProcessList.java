// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The processes of a session.
 * @param items At most {@code sessionProcesses} processes, oldest first.
 * @param ports Ports on which programs of the session listen, as in {@code ports.updated}. Absent if there are none. Optional.
 * @param takenPorts Ports that the session cannot use, because other sessions that the caller can see listen on them. Only sessions without their own
 * network share ports. Absent if there are none, and unless one of the processes has a {@code command}. Optional.
 */
public record SessionProcessList(
    List<SessionProcess> items,
    List<Long> ports,
    List<TakenPort> takenPorts) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<SessionProcess> items;
    private List<Long> ports;
    private List<TakenPort> takenPorts;

    private Builder() {}

    /** At most {@code sessionProcesses} processes, oldest first. */
    public Builder items(List<SessionProcess> value) { this.items = value; return this; }
    /** Ports on which programs of the session listen, as in {@code ports.updated}. Absent if there are none. Optional. */
    public Builder ports(List<Long> value) { this.ports = value; return this; }
    /**
     * Ports that the session cannot use, because other sessions that the caller can see listen on them. Only sessions without their own
     * network share ports. Absent if there are none, and unless one of the processes has a {@code command}. Optional.
     */
    public Builder takenPorts(List<TakenPort> value) { this.takenPorts = value; return this; }

    public SessionProcessList build() { return new SessionProcessList(items, ports, takenPorts); }
  }
}
