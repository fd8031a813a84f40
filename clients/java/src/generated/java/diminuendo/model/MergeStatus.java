// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The conditions on which a server merges a pull request.
 * @param methods Methods that the repository permits, with the default first.
 * @param usesQueue True if merging adds it to a merge queue or merge train. Absent otherwise. Optional.
 * @param blocker Absent if the server allows the merge, as far as its API shows. See {@link MergeBlocker}. Optional.
 * @param message Explanation of {@code blocker} for people. Optional.
 * @param needsResolvedThreads True if {@code blocker} is {@code review} because threads have to be resolved. Absent otherwise. Optional.
 * @param requestedReviewers Accounts and teams whose review is requested and still missing. Absent if there are none. Optional.
 * @param autoMerge {@code enabled} if the server merges by itself once its rules are met, and {@code available} if it offers that. Absent otherwise. Optional.
 * @param removedFromQueue Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise. Optional.
 */
public record MergeStatus(
    List<String> methods,
    Boolean usesQueue,
    String blocker,
    String message,
    Boolean needsResolvedThreads,
    List<String> requestedReviewers,
    String autoMerge,
    String removedFromQueue) {}
