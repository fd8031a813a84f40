// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Commits of a folder that a session builds on, and that the folder's remote lacked when it was last fetched. A push publishes them. Those
 * that the session's last push has published do not count.
 * @param count Number of the commits.
 * @param commits The newest of them, at most 100.
 * @param paths Files that they change, at most 100. The scope {@code push} has all of them.
 */
public record UnpushedCommits(
    long count,
    List<CommitSummary> commits,
    List<String> paths) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long count;
    private List<CommitSummary> commits;
    private List<String> paths;

    private Builder() {}

    /** Number of the commits. */
    public Builder count(long value) { this.count = value; return this; }
    /** The newest of them, at most 100. */
    public Builder commits(List<CommitSummary> value) { this.commits = value; return this; }
    /** Files that they change, at most 100. The scope {@code push} has all of them. */
    public Builder paths(List<String> value) { this.paths = value; return this; }

    public UnpushedCommits build() { return new UnpushedCommits(count, commits, paths); }
  }
}
