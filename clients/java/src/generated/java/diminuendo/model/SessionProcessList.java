// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The processes of a session.
 * @param items At most {@code sessionProcesses} processes, oldest first.
 * @param ports Ports on which programs of the session listen, as in {@code ports.updated}. Absent if there are none. Optional.
 */
public record SessionProcessList(
    List<SessionProcess> items,
    List<Long> ports) {}
