// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Effects that a rewind would have on the workspace as it is now.
 * @param deleted Files that it would delete. {@code .git} is the repository that a rewound turn has created.
 * @param restored Files that would get their earlier content or mode, or be created again.
 * @param left Files that would stay as they are, because their earlier state is unknown or not stored.
 * @param commits Commits that would no longer be checked out, newest first, at most {@code rewindPreviewCommits}.
 * @param deliveredCommits Commits of {@code commits} that were pushed or delivered. They stay where they went.
 * @param branch Branch that would be checked out. Present if it is another one than now. Optional.
 */
public record RewindPreview(
    AffectedFiles deleted,
    AffectedFiles restored,
    AffectedFiles left,
    List<CommitSummary> commits,
    List<String> deliveredCommits,
    String branch) {}
