// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An operation of git that has stopped halfway in a workspace.
 * @param kind Name of the operation; {@code uncommitted} if only uncommitted changes have conflicts. Values: {@code merge}, {@code rebase}, {@code cherry-pick}, {@code revert}, {@code uncommitted}.
 * @param conflicts Files whose conflicts are not marked as resolved, at most 100.
 * @param hasMarkers Whether some of them contain conflict markers, so that the operation cannot continue.
 * @param canAbort Whether the state before the operation is known.
 * @param prompt Text of a turn that asks the agent to complete the operation.
 */
public record UnfinishedOperation(
    String kind,
    List<String> conflicts,
    boolean hasMarkers,
    boolean canAbort,
    String prompt) {}
