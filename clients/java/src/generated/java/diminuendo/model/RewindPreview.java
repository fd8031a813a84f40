// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Effects that a rewind would have on the workspace as it is now.
 * <p>The ignore rules from before the turn decide which folders are ignored. Such a folder gets its deleted files back, within {@code ignoredFiles}
 * and {@code ignoredBytes}, and keeps its new ones.
 * <p>If a rewound turn has created a nested repository, its {@code .git}
 * stays. Private files and folders get their permissions back, and files in read-only folders are restored like any others. A large file
 * that was only moved is moved back. If the gateway is killed during a rewind, the next rewind completes it.
 * @param deleted Files that it would delete. {@code .git} is the repository that a rewound turn has created.
 * @param restored Files that would get their earlier content or mode, or be created again.
 * @param left Files that would stay as they are, because their earlier state is unknown or not stored.
 * <p>These are:
 * <ul>
 * <li>Files that had no version, because they were placed between turns, moved out of an ignored folder, unreadable, or beyond {@code workspaceFiles}.
 * <li>Files that a turn has written in a folder which it no longer ignores.
 * <li>Files of an ignored folder that were changed, or that were deleted and are too large. A path that ends with a slash is a folder with too many files, which was deleted wholly or in part.
 * <li>Files that were written between turns, and that only a rewound turn has made git ignore.
 * <li>Files that only the last turn has changed, if a crash of the gateway has ended that turn.
 * <li>Files above 100 MiB that were changed or deleted. Other files of that size then stay too, because one of them may be an archive of it.
 * <li>For turns whose {@code file_changed} events have no {@code earlier}: files that were ignored before the turn or are older than it, and all files if versions were skipped.
 * </ul>
 * @param commits Commits that would no longer be checked out, newest first, at most {@code rewindPreviewCommits}.
 * @param deliveredCommits Commits of {@code commits} that were pushed or delivered. They stay where they went.
 * <p>The push of an agent is known only after the repository's mirror has fetched it.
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
    /**
     * Files that would stay as they are, because their earlier state is unknown or not stored.
     * <p>These are:
     * <ul>
     * <li>Files that had no version, because they were placed between turns, moved out of an ignored folder, unreadable, or beyond {@code workspaceFiles}.
     * <li>Files that a turn has written in a folder which it no longer ignores.
     * <li>Files of an ignored folder that were changed, or that were deleted and are too large. A path that ends with a slash is a folder with too many files, which was deleted wholly or in part.
     * <li>Files that were written between turns, and that only a rewound turn has made git ignore.
     * <li>Files that only the last turn has changed, if a crash of the gateway has ended that turn.
     * <li>Files above 100 MiB that were changed or deleted. Other files of that size then stay too, because one of them may be an archive of it.
     * <li>For turns whose {@code file_changed} events have no {@code earlier}: files that were ignored before the turn or are older than it, and all files if versions were skipped.
     * </ul>
     */
    public Builder left(AffectedFiles value) { this.left = value; return this; }
    /** Commits that would no longer be checked out, newest first, at most {@code rewindPreviewCommits}. */
    public Builder commits(List<CommitSummary> value) { this.commits = value; return this; }
    /**
     * Commits of {@code commits} that were pushed or delivered. They stay where they went.
     * <p>The push of an agent is known only after the repository's mirror has fetched it.
     */
    public Builder deliveredCommits(List<String> value) { this.deliveredCommits = value; return this; }
    /** Branch that would be checked out. Present if it is another one than now. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Number of turns before the given one that would be rewound too. Absent if there are none. See {@code turn_started}. Optional. */
    public Builder earlierTerminalTurns(long value) { this.earlierTerminalTurns = value; return this; }

    public RewindPreview build() { return new RewindPreview(deleted, restored, left, commits, deliveredCommits, branch, earlierTerminalTurns); }
  }
}
