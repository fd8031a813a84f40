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
 * @param earlierTerminalTurns Number of turns before the given one that would be rewound too. Absent if there are none. See {@code turn_started}. Optional.
 */
public record RewindPreview(
    AffectedFiles deleted,
    AffectedFiles restored,
    AffectedFiles left,
    List<CommitSummary> commits,
    List<String> deliveredCommits,
    String branch,
    Long earlierTerminalTurns) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private AffectedFiles deleted;
    private AffectedFiles restored;
    private AffectedFiles left;
    private List<CommitSummary> commits;
    private List<String> deliveredCommits;
    private String branch;
    private Long earlierTerminalTurns;

    private Builder() {}

    /** Files that it would delete. {@code .git} is the repository that a rewound turn has created. */
    public Builder deleted(AffectedFiles value) { this.deleted = value; return this; }
    /** Files that would get their earlier content or mode, or be created again. */
    public Builder restored(AffectedFiles value) { this.restored = value; return this; }
    /** Files that would stay as they are, because their earlier state is unknown or not stored. */
    public Builder left(AffectedFiles value) { this.left = value; return this; }
    /** Commits that would no longer be checked out, newest first, at most {@code rewindPreviewCommits}. */
    public Builder commits(List<CommitSummary> value) { this.commits = value; return this; }
    /** Commits of {@code commits} that were pushed or delivered. They stay where they went. */
    public Builder deliveredCommits(List<String> value) { this.deliveredCommits = value; return this; }
    /** Branch that would be checked out. Present if it is another one than now. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Number of turns before the given one that would be rewound too. Absent if there are none. See {@code turn_started}. Optional. */
    public Builder earlierTerminalTurns(long value) { this.earlierTerminalTurns = value; return this; }

    public RewindPreview build() { return new RewindPreview(deleted, restored, left, commits, deliveredCommits, branch, earlierTerminalTurns); }
  }
}
