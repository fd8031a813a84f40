// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;

/**
 * A shell or command that runs on a terminal in the workspace of a session.
 * @param id ID of a process that the gateway runs for a session.
 * @param command The command line. Absent for an interactive shell. Optional.
 * @param isAgent True for the terminal interface of the session's agent. Only the session's creator can use it. Optional.
 * @param createdBy User who started it, or in whose turn the agent did.
 * @param createdAt Time of its start.
 * @param exitCode Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed. Optional.
 * @param notices Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
 * ones. The processes of a session share their network, so another one may be the cause. Optional.
 */
public record SessionProcess(
    String id,
    String command,
    Boolean isAgent,
    String createdBy,
    long createdAt,
    OrNull<Long> exitCode,
    List<ProcessNotice> notices) {}
