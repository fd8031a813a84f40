// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The conditions on which a server merges a pull request.
 * @param methods Methods that the repository permits, with the default first.
 * @param usesQueue True if merging adds it to a merge queue or merge train. Absent otherwise. Optional.
 * @param blocker Absent if the server allows the merge, as far as its API shows. See {@link MergeBlocker}. Optional.
 * @param message Explanation of {@code blocker} for people. Optional.
 */
public record MergeStatus(
    List<String> methods,
    Boolean usesQueue,
    String blocker,
    String message) {}
